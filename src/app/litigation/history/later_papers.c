#include "app/litigation/history/later_papers.h"

#include "app/litigation/history/confirmed_balance.h"
#include "app/litigation/history/money_received_for_suit.h"
#include "app/litigation/history/operative_part_from_court.h"
#include "app/litigation/history/suit_judgment_state.h"
#include "app/litigation/history/unknown_days.h"
#include "base/beijing.h"
#include "litigation/suit_field_schema.h"

/* --- listing the rulings ---------------------------------------------------------------------- */

struct date later_papers_first_day(const struct loan_history *h, const char *suit)
{
    const bool is_unknown = (unknown_days_of(h, suit) & UNKNOWN_DECISION) != 0;
    return is_unknown ? (struct date){0} : suit_summarise_decision(h, suit).first_on;
}

static struct correcting_ruling *find_reported_ruling(struct correcting_rulings list,
                                                      struct date               on)
{
    POOL_EACH(one, list)
        if (one->record[0] == 0 && days_since_1970_or_zero(one->on) == days_since_1970_or_zero(on))
            return one;
    return NULL;
}

void later_papers_add_entered(struct loan_history *h, struct suit_in_history *suit)
{
    POOL_EACH(e, suit->entries) {
        if (!judgment_entry_is_in_force(e, ENTRY_IS_CORRECTION)) continue;
        /* An earlier ruling has gone with its judgment, which was struck or remanded. */
        if (days_since_1970_or_zero(e->on) <
            days_since_1970_or_zero(later_papers_first_day(h, suit->reference)))
            continue;
        const struct correcting_ruling own = {e->on, time_to_ms(e->entered.at), .key = e->record,
                                              .pdf_hash = "", .record = e->record};
        struct correcting_ruling *reported = find_reported_ruling(suit->course.corrections, e->on);
        if (reported != NULL) reported->record = e->record;
        else POOL_APPEND(&h->pool, suit->course.corrections, &own);
    }
}

enum gz_err later_papers_add_names(const struct suit_in_history *suit, struct buf *out)
{
    POOL_EACH(one, suit->course.corrections) {
        const struct debt_stop stop = {STOP_CORRECTION, .source = one->key};
        TRY(buf_add_all(out, out->n == 0 ? "" : " ", debt_stop_key_of(&stop).text));
    }
    return GZ_OK;
}

/* --- stopping the sum ------------------------------------------------------------------------- */

static bool is_named_or_answered(const struct suit_in_history *suit,
                                 const struct judgment_entry *part, const char *key)
{
    const struct debt_stop stop = {STOP_CORRECTION, .source = key};
    return debt_stop_is_answered(suit, &stop) ||
           (part != NULL && spaced_list_contains_word(bytes_str(part->answered_stops),
                                                      bytes_str(debt_stop_key_of(&stop).text)));
}

/* A balance that stands in for the orders, and the orders of a later appeal decision, allow for the
 * rulings that were known when they were entered. */
static bool is_overtaken(const struct suit_in_history *suit, const struct judgment_entry *part,
                         const struct correcting_ruling *ruling)
{
    if (part != NULL && days_since_1970_or_zero(part->on) <= days_since_1970_or_zero(ruling->on))
        return false;
    if (part == NULL && suit->judged.balance != NULL) part = suit->judged.balance->entry;
    return part != NULL && ruling->recorded_ms < time_to_ms(part->entered.at);
}

/* Whether the court's data were accepted, or can be and so stop the sum themselves. Accepted data
 * may no longer be offered, for example after an appeal whose result is not stated. */
static bool are_court_data_heeded(const struct suit_in_history *suit)
{
    POOL_EACH(e, suit->entries)
        if (judgment_entry_is_in_force(e, ENTRY_IS_OPERATIVE_PART) && suit->court_part != NULL &&
            strcmp(e->court_file_digest, suit->court_part->digest) == 0)
            return true;
    return court_operative_part_if_ready(suit) != NULL;
}

static bool is_ruling_covered(const struct suit_in_history *suit, const struct judgment_entry *part,
                              const struct correcting_ruling *ruling)
{
    if (ruling->is_in_court_part && are_court_data_heeded(suit)) return true;
    if (is_overtaken(suit, part, ruling)) return true;
    return is_named_or_answered(suit, part, ruling->key) ||
           (ruling->record[0] != 0 && is_named_or_answered(suit, part, ruling->record));
}

/* A ruling's key grows when its PDF arrives, so a beginning of it names the ruling too. */
static bool names_standing_ruling(const struct suit_in_history *suit, struct bytes name)
{
    POOL_EACH(one, suit->course.corrections) {
        const struct debt_stop reported = {STOP_CORRECTION, .source = one->key},
                               entered = {STOP_CORRECTION, .source = one->record};
        if (bytes_starts(bytes_str(debt_stop_key_of(&reported).text), name) ||
            bytes_equal_c_string(name, debt_stop_key_of(&entered).text))
            return true;
    }
    return false;
}

static bool rests_on_struck_ruling(const struct suit_in_history *suit,
                                   const struct judgment_entry  *part)
{
    for (const char *name = part->answered_stops; *name != 0; name += strspn(name, " ")) {
        const size_t n = strcspn(name, " ");
        if (!names_standing_ruling(suit, (struct bytes){(const uint8_t *)name, n})) return true;
        name += n;
    }
    return false;
}

/* Whether the court has sent, replaced or struck its data since `part` was entered. */
static bool has_unseen_court_data(const struct suit_in_history *suit,
                                  const struct judgment_entry  *part)
{
    const struct court_operative_part *sent = suit->court_part;
    if (part == NULL) return court_operative_part_if_ready(suit) != NULL;
    if (sent != NULL && sent->state == COURT_PART_NOT_DOWNLOADED)
        return part->court_file_digest[0] != 0 &&
               strcmp(part->court_file_digest, sent->digest) != 0;
    return suit->part_due_on.year != 0;
}

void later_papers_stop_sum(struct loan_history *h, struct suit_in_history *suit)
{
    const struct judgment_entry       *part = judgment_current_operative_part(h, suit->reference);
    const struct court_operative_part *sent = suit->court_part;
    POOL_EACH(one, suit->course.corrections) {
        const struct debt_stop stop = {STOP_CORRECTION, one->on, one->key,
                                       .detail = "请对照裁定核对判项。"};
        if (!is_ruling_covered(suit, part, one)) debt_stop_add(h, suit, stop);
    }
    if (part != NULL && rests_on_struck_ruling(suit, part))
        debt_stop_add(h, suit,
                      (struct debt_stop){STOP_CORRECTION, part->on, part->record,
                                         .detail = "判项所依据的补正裁定已撤销。请重新核对判项。"});
    if (!has_unseen_court_data(suit, part)) return;
    struct debt_stop stop = {STOP_NEWER_DATA, .detail = "请核对并重新登记判项。"};
    if (sent != NULL) {
        stop.since = sent->confirmed_on;
        stop.source = sent->digest;
    } else if (part != NULL) {
        stop.source = part->record;
    }
    debt_stop_add(h, suit, stop);
}
