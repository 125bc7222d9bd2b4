#include "app/litigation/history/acts/staff_judgment_entries.h"

#include <stdlib.h>

#include "app/evidence/enter_record_by_hand.h"
#include "app/operative_part_fields.h"
#include "app/operative_part_json.h"
#include "app/paper_outcome_json.h"
#include "host/json_ref.h"
#include "host/json_type_conversions.h"
#include "litigation/daily_penalty_interest.h"

const char *const court_instance_labels[] = {"", "一审", "二审", NULL};

/* The record's fields besides those of operative_part_fields. */
// clang-format off
static const char *const entry_texts[] = {
    "stops", "base", "delay_interest", "transfer", "after_instalments",
    "event", "title", "suit", "paper", "instance", "rate", "compound_rate", "rate_text", "day",
    "amount", "way", "voucher_no", "party.name", "lead", "about", "reason", "seized_on",
    "operative", "credited", "runs", "papers_seen", "statement", "paper_reason", "source",
    "source_thing", "one_limit", "outlays"};
// clang-format on
static const char *const entry_lists[] = {"liable",     "accrues", "bases",    "periods",
                                          "priorities", "check",   "deducted", "placements"};

struct entry_field {
    const char *key;
    bool        is_list; /* the record stores it as a text that contains JSON */
};
struct entry_fields {
    struct entry_field all[COUNT_OF(entry_texts) + COUNT_OF(entry_lists) + OPERATIVE_FIELDS_MAX];
    size_t             n;
};

static struct entry_fields list_entry_fields(void)
{
    struct entry_fields list = {0};
    for (size_t i = 0; i < COUNT_OF(entry_texts); i++) list.all[list.n++].key = entry_texts[i];
    for (size_t i = 0; i < COUNT_OF(entry_lists); i++)
        list.all[list.n++] = (struct entry_field){entry_lists[i], true};
    POOL_EACH(f, operative_part_fields)
        if (operative_part_field_is_recorded(f))
            list.all[list.n++] = (struct entry_field){f->form.key, f->type == MEMBER_DATED_SUMS};
    return list;
}

/* Converts a stored record of the kind case.judgment to the JSON of a staff entry about a judgment.
 * Later corrections to single fields of the record are ignored, because they were not validated. */
static json_t *record_to_judgment_entry_json(const struct voucher_record *r)
{
    json_t                   *entry = json_pack("{s:s}", "state", "counts");
    const struct entry_fields known = list_entry_fields();
    for (const struct entry_field *f = known.all; f < known.all + known.n; f++) {
        const struct bytes text = voucher_recorded(r, bytes_str(f->key));
        if (f->is_list && text.n > 0) json_object_set_new(entry, f->key, json_parse(text));
        else json_member_set(entry, f->key, text);
    }
    json_member_set(entry, "record", r->id);
    if (voucher_recorded(r, BYTES_LIT("proof")).n > 0) json_member_set(entry, "scan", r->id);
    json_member_set(entry, "by", voucher_recorded(r, BYTES_LIT("collected_by")));
    json_member_set(entry, "at", voucher_recorded(r, BYTES_LIT("occurred_at")));
    return entry;
}

static struct judgment_entry_authorship decode_entry_author(const json_t *stored)
{
    struct judgment_entry_authorship s = {
        json_member_str(stored, "title"), json_member_str(stored, "by"),
        json_member_str(stored, "record"), .reason = json_member_str(stored, "reason")};
    (void)(time_decode(json_member_bytes(stored, "at"), &s.at) == GZ_OK);
    return s;
}

static bool is_in_force(const json_t *stored)
{
    return json_member_is(stored, "state", "counts");
}

struct judgment_entry judgment_entry_decode(const json_t *stored, struct memory_pool *pool)
{
    static const char *const events[] = {"",          "part",          "transfer",
                                         "apart",     "for_remainder", "stop",
                                         "no_change", "balance",       "balance_approved",
                                         "same",      "agreement",     "correction",
                                         "paper",     "deducted",      "lead"};
    static const char *const grounds[] = {[GROUND_OTHER] = "",
                                          [GROUND_UPHELD] = JUDGMENT_UPHELD_REASON,
                                          [GROUND_SHEET] = BALANCE_FROM_SHEET,
                                          [GROUND_AGREEMENT_IN_SHEET] = AGREEMENT_STOP,
                                          [GROUND_FOR_LOAN] = MONEY_FOR_LOAN,
                                          NULL};
    const json_t            *answer = json_object_get(stored, "answer");
    struct judgment_entry    e = {.kind = ENTRY_IS_ASSET_LEAD,
                                  .is_in_force = is_in_force(stored),
                                  .has_scan = json_object_get(stored, "scan") != NULL,
                                  .is_revoked = answer != NULL,
                                  .entered = decode_entry_author(stored),
                                  .revoked = decode_entry_author(answer),
                                  .on = json_member_date(stored, "day"),
                                  .seized_on = json_member_date(stored, "seized_on"),
                                  .amount = money_fen(json_member_money(stored, "amount")),
                                  .placements = json_object_get(stored, "placements"),
                                  .stored = stored};
    const char              *one_limit;
    const struct {
        const char *key, **text;
    } texts[] = {{"record", &e.record},
                 {"about", &e.related_record},
                 {"operative", &e.court_file_digest},
                 {"stops", &e.answered_stops},
                 {"party.name", &e.party_name},
                 {"transfer", &e.transfer_record},
                 {"after_instalments", &e.after_instalments},
                 {"way", &e.payment_channel},
                 {"voucher_no", &e.voucher_no},
                 {"papers_seen", &e.papers_seen},
                 {"statement", &e.statement},
                 {"paper_reason", &e.paper_reason},
                 {"source", &e.source},
                 {"source_thing", &e.source_thing},
                 {"one_limit", &one_limit},
                 {"lead", &e.asset_lead}};
    for (size_t i = 0; i < COUNT_OF(texts); i++)
        *texts[i].text = json_member_str(stored, texts[i].key);
    e.has_one_limit = one_limit[0] != 0;
    while (e.kind > ENTRY_IS_OTHER && !json_member_is(stored, "event", events[e.kind])) e.kind--;
    if (e.kind == ENTRY_IS_AGREEMENT &&
        !dated_amounts_decode(json_object_get(stored, "instalments"), pool, &e.instalments))
        e.kind = ENTRY_IS_OTHER;
    POOL_EACH(one, e.instalments) one->day = instalment_due_day(*one);
    e.ground = index_in_string_list(grounds, e.entered.reason);
    e.instance = index_in_string_list(court_instance_labels, json_member_str(stored, "instance"));
    e.paper_kind = index_in_string_list(decided_by_labels, json_member_str(stored, "paper"));
    if (e.kind != ENTRY_IS_OPERATIVE_PART) return e;
    e.part = pool_alloc(pool, sizeof *e.part);
    if (e.part == NULL) e.kind = ENTRY_IS_OTHER;
    else e.is_unreadable = !operative_part_record_decode(stored, pool, e.part);
    return e;
}

struct judgment_entries judgment_entries_decode(const json_t *stored, struct memory_pool *pool)
{
    struct judgment_entries entries = {0};
    JSON_EACH(one, stored) {
        const struct judgment_entry entry = judgment_entry_decode(one, pool);
        POOL_APPEND(pool, entries, &entry);
    }
    return entries;
}

static bool is_current_operative_part(const json_t *stored)
{
    return json_member_is(stored, "event", "part") && is_in_force(stored);
}

/* Applies the staff entry `later` to the earlier entries about the same judgment, which it may
 * revoke or replace. A newer operative part replaces an older one of the same court instance, even
 * if two people entered them at once. */
static void apply_judgment_entry_to_earlier_entries(json_t *entries, json_t *later)
{
    const bool is_undoing = json_member_is(later, "event", "taken_back");
    const bool is_part = is_current_operative_part(later);
    JSON_EACH(entry, entries) {
        if (is_undoing && json_member_is(entry, "record", json_member_str(later, "about"))) {
            json_object_set_new(entry, "state", json_string("taken_back"));
            json_object_set(entry, "answer", later);
        } else if (is_part && is_current_operative_part(entry) &&
                   json_member_is(entry, "instance", json_member_str(later, "instance"))) {
            json_object_set_new(entry, "state", json_string("replaced"));
        }
    }
    if (!is_undoing) json_array_append(entries, later);
}

/* Returns only the entries that staff have made through this system. Records sent by another system
 * are ignored, because they have bypassed the validation of entries. */
json_t *judgment_entries_of_suit(const struct loan_facts *f, const char *suit)
{
    json_t *entries = json_array();
    for (size_t i = 0; i < f->rows.records_n; i++) {
        const struct voucher_record *r = &f->rows.records[i];
        if (!record_is_current_and_of_kind(f, r, JUDGMENT_KIND) ||
            !bytes_eq(r->source, BYTES_LIT(ENTERED_SOURCE)) ||
            !bytes_eq(voucher_recorded(r, BYTES_LIT("suit")), bytes_str(suit)))
            continue;
        DEFER(json_unref) json_t *entry = record_to_judgment_entry_json(r);
        apply_judgment_entry_to_earlier_entries(entries, entry);
    }
    return entries;
}

json_t *judgment_entry_to_record_fields(const json_t *entry)
{
    json_t                   *fields = json_object();
    const struct entry_fields known = list_entry_fields();
    for (const struct entry_field *f = known.all; f < known.all + known.n; f++) {
        char *list = f->is_list ? json_dumps(json_object_get(entry, f->key), JSON_COMPACT) : NULL;
        json_member_set(fields, f->key,
                        list != NULL ? bytes_str(list) : json_member_bytes(entry, f->key));
        free(list);
    }
    return fields;
}

/* --- decoding a stored operative part --------------------------------------------------------- */

/* Parses the annual rate in the field `name`. Leaves *out unchanged if the field is absent, and
 * returns false if the rate is malformed. */
static bool decode_annual_rate(const json_t *stored, const char *name, int64_t *out)
{
    const struct bytes text = json_member_bytes(stored, name);
    return text.n == 0 || rate_parse_percent(text, out) == GZ_OK;
}

static bool add_contract_rate(const json_t *stored, enum interest_base_kind base_kind,
                              const char *words, struct memory_pool *pool,
                              struct interest_periods *out)
{
    static const char *const fields[] = {"rate", "compound_rate"};
    struct interest_period   row = interest_period_of_contract(base_kind);
    const bool fits = interest_period_parse_rate(&row, words, 0, pool) &&
                      decode_annual_rate(stored, fields[base_kind], &row.rate.fixed_rate);
    POOL_APPEND(pool, *out, &row);
    return fits;
}

/* Without a list "accrues", a rate applies to the whole principal. */
static bool decode_undated_rates(const json_t *stored, int day_base, struct memory_pool *pool,
                                 struct interest_periods *out)
{
    const enum continuing_interest_rate_kind rule =
        index_in_string_list(later_interest_labels, json_member_str(stored, "runs"));
    const json_t *accrues = json_object_get(stored, "accrues");
    const char   *rate_text = json_member_str(stored, "rate_text");
    int64_t       rate = 0;
    if (accrues != NULL) return interest_periods_decode(accrues, day_base, pool, out);
    if (!decode_annual_rate(stored, "rate", &rate)) return false;
    if (rule != CONTINUING_AT_NAMED_RATE && rate_text[0] == 0) {
        if (rule == CONTINUING_AT_PENALTY_RATE)
            return add_contract_rate(stored, ACCRUES_ON_PRINCIPAL, "合同罚息利率", pool, out);
        return (rule != CONTINUING_AT_CONTRACT_RATE && rate == 0) ||
               (add_contract_rate(stored, ACCRUES_ON_PRINCIPAL, "合同", pool, out) &&
                add_contract_rate(stored, ACCRUES_ON_INTEREST, "合同", pool, out));
    }
    struct interest_period only = interest_period_at_rate(ACCRUES_ON_PRINCIPAL, rate, pool);
    if (rate_text[0] != 0) only.rate_text = rate_text;
    if (rate == 0 && rate_text[0] != 0 &&
        !judgment_rate_decode(bytes_str(rate_text), day_base, &only.rate))
        return false;
    POOL_APPEND(pool, *out, &only);
    return true;
}

/* Records of older releases have rates and `bases` in place of `periods`. */
static bool decode_interest(const json_t *stored, struct memory_pool *pool,
                            struct operative_part *p)
{
    const json_t           *periods = json_object_get(stored, "periods");
    struct undated_interest undated = {0};
    if (periods != NULL) return interest_periods_decode(periods, p->day_base, pool, &p->periods);
    (void)dated_amounts_decode(json_object_get(stored, "bases"), pool, &undated.bases);
    const bool fits = decode_undated_rates(stored, p->day_base, pool, &undated.rates);
    p->periods = interest_periods_from_undated(undated, p->sums, pool);
    return fits;
}

bool operative_part_record_decode(const json_t *stored, struct memory_pool *pool,
                                  struct operative_part *out)
{
    *out = operative_part_make_empty(
        index_in_string_list(decided_by_labels, json_member_str(stored, "paper")));
    (void)operative_part_fields_decode(stored, OPERATIVE_AS_ANSWERS, pool, out);
    out->is_fee_paid_to_plaintiff = true;
    out->has_damages = json_object_get(stored, "damages") != NULL;
    JSON_EACH(row, json_object_get(stored, "liable")) {
        struct liable_party party = liable_party_decode(row);
        party.key = json_member_str(row, "key");
        POOL_APPEND(pool, out->liable, &party);
    }
    (void)collateral_priorities_decode(json_object_get(stored, "priorities"), pool,
                                       &out->priorities);
    (void)paper_outcome_decode(json_object_get(stored, "check"), pool, &out->outcome);
    return decode_interest(stored, pool, out) && operative_part_has_usable_rates(out);
}

/* --- encoding an operative part for storage --------------------------------------------------- */

/* Sets the JSON field `name` to the text, or removes the field if the text is empty. */
static void set_or_remove_json_text(json_t *stored, const char *name, const char *text)
{
    json_object_del(stored, name);
    json_member_set(stored, name, bytes_str(text));
}

/* A record's field is short, and the sentences for people can be written again. */
static enum gz_err store_outcome(struct paper_outcome outcome, json_t *stored)
{
    if (outcome.mark == MARK_UNSTATED) return GZ_OK;
    json_t *check = paper_outcome_encode(outcome);
    JSON_EACH(remark, json_object_get(check, "remarks")) json_object_del(remark, "says");
    return json_put(stored, "check", check);
}

enum gz_err operative_part_record_encode(const struct operative_part *p, json_t *answers)
{
    json_t *liable = json_array();
    TRY(json_put(answers, "liable", liable));
    POOL_EACH(one, p->liable)
        TRY(json_append(liable, liable_party_encode(one, json_pack("{s:s}", "key", one->key))));
    if (p->priorities.n > 0)
        TRY(json_put(answers, "priorities", collateral_priorities_encode(p->priorities)));
    TRY(json_put(answers, "periods", interest_periods_encode(p->periods)));
    TRY(store_outcome(p->outcome, answers));
    set_or_remove_json_text(answers, "paper", decided_by_labels[p->document_kind]);
    set_or_remove_json_text(answers, "runs_until",
                            p->interest_end == UNTIL_PAID ? ""
                                                          : interest_end_labels[p->interest_end]);
    set_or_remove_json_text(answers, "late_rate", p->late_rate);
    set_or_remove_json_text(answers, "other", p->other);
    if (p->days_to_pay < 0) json_object_del(answers, "days");
    return json_put(answers, "day_base", json_sprintf("%d", p->day_base));
}
