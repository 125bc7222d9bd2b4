#include "app/court/desk/defendant_liability.h"

#include "app/court/pleaded_facts.h"
#include "base/beijing.h"
#include "host/json_type_conversions.h"
#include "litigation/lenient_text_compare.h"
#include "litigation/working_day_calendar.h"

enum { STATUTORY_MONTHS = 6 }; /* the statutory guarantee period: LAW 民法典#692 */

bool defendant_has_role(const struct case_dispute *c, const struct case_defendant *d,
                        const char *role)
{
    const struct filed_suit_defendant_view suit =
        case_data_for_defence_form(&c->court_case, d->position);
    return strcmp(filed_suit_defendant_role(&suit), role) == 0;
}

/* --- reading the liability that the complaint claims against a defendant ---------------------- */

static enum liability find_guarantee_mode(const struct filed_suit_defendant_view *suit)
{
    const char *mode = filed_suit_guarantee_field(suit, "guarantee_mode");
    if (strstr(mode, "连带") != NULL) return LIABLE_JOINT;
    return strstr(mode, "一般") != NULL ? LIABLE_GENERAL : LIABLE_UNNAMED;
}

struct award_defendant defendant_claimed_liability(const struct case_dispute   *c,
                                                   const struct case_defendant *d)
{
    const struct filed_suit_defendant_view suit =
        case_data_for_defence_form(&c->court_case, d->position);
    const struct defendant_collateral_summary collateral = filed_suit_defendant_collateral(&suit);
    const enum pleaded_heirship               heirship = pleaded_facts_heirship(&suit);
    struct award_defendant                    out = {.party_number = d->position,
                                                     .has_collateral = collateral.assets_n > 0,
                                                     .is_heir = heirship == PLEADED_HEIR};
    if (defendant_has_role(c, d, "borrower")) {
        out.claimed_liability = LIABLE_DEBTOR;
    } else if (defendant_has_role(c, d, "guarantor")) {
        const struct pleaded_limit limit = pleaded_facts_limit(&suit);
        out.claimed_liability = out.is_heir ? LIABLE_COLLATERAL : find_guarantee_mode(&suit);
        out.has_unread_limit = limit.amount_fen == PLEADED_UNREAD;
        out.limit = out.has_unread_limit ? 0 : limit.amount_fen;
        out.is_principal_limit = limit.is_principal;
    } else if (out.is_heir || out.has_collateral) {
        out.claimed_liability = LIABLE_COLLATERAL;
        out.limit = out.is_heir ? 0 : collateral.secured_limit_fen;
    }
    if (heirship == PLEADED_HEIR_UNREAD) out.claimed_liability = LIABLE_UNNAMED;
    return out;
}

struct award_defendant defendant_liability_as_found_by_judge(const struct case_dispute   *c,
                                                             const struct case_defendant *d,
                                                             enum liability               found)
{
    const struct filed_suit_defendant_view suit =
        case_data_for_defence_form(&c->court_case, d->position);
    struct award_defendant out = defendant_claimed_liability(c, d);
    out.found_liability = found;
    if (found != LIABLE_COLLATERAL || award_party_is_liable_as_heir(&out)) return out;
    out.limit = filed_suit_defendant_collateral(&suit).secured_limit_fen;
    out.is_principal_limit = out.has_unread_limit = false;
    return out;
}

/* --- checking whether the bank acted within the guarantee period ------------------------------ */

/* Whether the bank's notice was addressed to this defendant. If the notice has no identity number,
 * it is matched by name, but only if no other defendant has the same name. */
static bool is_notice_to_defendant(const struct case_dispute                    *c,
                                   const struct bank_records_proved_by_evidence *p,
                                   const struct voucher_record                  *notice,
                                   const struct case_defendant                  *d)
{
    const struct bytes number = proved_record_field(p, notice, "party.id_number");
    const struct bytes name = proved_record_field(p, notice, "party.name");
    if (number.n > 0) return id_numbers_match(number, bytes_str(d->id_number));
    for (size_t i = 0; i < c->court_case.defendants_n; i++)
        if (&c->court_case.defendants[i] != d &&
            strcmp(c->court_case.defendants[i].name, d->name) == 0)
            return false;
    return name.n > 0 && texts_compare_leniently(name, bytes_str(d->name)) != TEXTS_DIFFER;
}

static bool find_notice_delivery_day(const struct bank_records_proved_by_evidence *p,
                                     const struct voucher_record *notice, struct date *out)
{
    const struct bytes delivery = proved_record_field(p, notice, "delivery");
    const struct bytes moment = proved_record_field(p, notice, "delivered_at");
    struct time        at;
    if (!bytes_eq(delivery, BYTES_LIT("已送达")) && !bytes_eq(delivery, BYTES_LIT("已签收")))
        return false;
    if (time_decode(moment, &at) != GZ_OK)
        return date_decode(moment.n > 0 ? moment : proved_record_field(p, notice, "delivered_on"),
                           out) == GZ_OK;
    *out = date_in_beijing(at);
    return true;
}

static bool is_within_guarantee_period(const struct guarantee_period *p, struct date day)
{
    return p->until.year != 0 && day.year != 0 && date_to_days(day) >= date_to_days(p->from) &&
           date_to_days(day) <= date_to_days(p->until);
}

static bool should_replace_payment_demand_date(const struct guarantee_period *p, struct date day)
{
    if (p->demanded_on.year == 0) return true;
    if (is_within_guarantee_period(p, day) != is_within_guarantee_period(p, p->demanded_on))
        return is_within_guarantee_period(p, day);
    return is_within_guarantee_period(p, day) == (date_to_days(day) < date_to_days(p->demanded_on));
}

/* A joint guarantor stays liable if the bank demands payment within the guarantee period. A general
 * guarantor stays liable only if the bank sues the borrower within it (LAW 民法典#693). */
struct guarantee_period guarantee_period_check_expiry(const struct case_dispute     *c,
                                                      const struct dispute_evidence *e,
                                                      const struct case_defendant   *d,
                                                      struct date                    all_due_on)
{
    const struct bank_records_proved_by_evidence *p = &e->proved;
    const struct court_status                    *status = &c->court_case.decoded.status;
    const struct filed_suit_defendant_view        suit =
        case_data_for_defence_form(&c->court_case, d->position);
    const bool                 is_general = find_guarantee_mode(&suit) != LIABLE_JOINT;
    const struct docket_entry *joined =
        docket_find_last_entry(&status->progress.docket, DOCKET_BIT(JOINED), d->position);
    struct guarantee_period out = {.terms = filed_suit_guarantee_field(&suit, "guarantee_content"),
                                   .from = all_due_on,
                                   .sued_on = joined == NULL || is_general
                                                  ? status->received_on
                                                  : docket_entry_event_date(joined)};
    const int               months = pleaded_facts_months(&suit);
    out.is_statutory = months == 0;
    if (months != PLEADED_UNREAD) out.months = out.is_statutory ? STATUTORY_MONTHS : months;
    if (out.months > 0 && out.from.year != 0)
        out.until =
            first_working_day_on_or_after(date_plus_months(out.from, (uint64_t)out.months)).date;
    for (const struct voucher_record *r = p->records; r < p->records + p->rows.records_n; r++) {
        struct date day;
        if (!proved_record_is_current_and_of_kind(p, r, "loan.notice") ||
            !is_notice_to_defendant(c, p, r, d) || !find_notice_delivery_day(p, r, &day) ||
            !should_replace_payment_demand_date(&out, day))
            continue;
        out.demanded_on = day;
        out.demand_evidence_number = proved_record_find_evidence_source(p, r)->item_number;
    }
    out.is_missed = out.until.year != 0 && date_to_days(out.sued_on) > date_to_days(out.until) &&
                    (is_general || !is_within_guarantee_period(&out, out.demanded_on));
    return out;
}
