#include "app/litigation/history/debt/filed_claim.h"

#include <string.h>

#include "app/litigation/history/acts/loan_sources.h"
#include "app/litigation/history/course/court_fee_payments.h"
#include "app/litigation/history/course/suit_decision.h"
#include "app/litigation/history/course/suit_progress.h"
#include "app/litigation/history/state/loan_party_lookup.h"
#include "app/litigation/settings/suit_settings.h"
#include "app/litigation/suit/loan_obligations.h"
#include "app/litigation/suit/suit_selection.h"
#include "app/loan/books_claim.h"
#include "base/heap_cleanup.h"
#include "base/wiped_buf.h"
#include "host/json_object_builder.h"
#include "host/json_path.h"
#include "host/json_ref.h"
#include "litigation/claim_input_json.h"
#include "litigation/daily_penalty_interest.h"
#include "litigation/json_calculation_in_growing_arena.h"
#include "litigation/judged/operative_part.h"
#include "litigation/security_wording.h"
#include "litigation/suit_draft_state.h"

/* --- reading the amounts and collateral claimed in the complaint ------------------------------ */

static int64_t rate_of_member(const json_t *note, const char *name)
{
    int64_t rate = -1;
    (void)rate_parse_percent(json_member_bytes(note, name), &rate);
    return rate;
}

/* A note whose interest compounds at all does so at the penalty rate once it is wholly due. */
static void read_rates_of_notes(const json_t *notes, struct filed_claim *out)
{
    struct rate_range all = {INT64_MAX, 0};
    JSON_EACH(note, notes) {
        const int64_t rate = rate_of_member(note, "penalty_rate");
        if (rate < all.lowest) all.lowest = rate;
        if (rate > all.highest) all.highest = rate;
        if (rate_of_member(note, "compound_rate") > 0)
            out->compound_rate = out->compound_rate == 0 || out->compound_rate == rate ? rate : -1;
    }
    out->has_rates = json_array_size(notes) > 0 && all.lowest >= 0;
    out->penalty_rate = all.lowest == all.highest ? all.lowest : -1;
    if (out->has_rates) out->penalty_rates = all;
}

static int32_t day_of_member(const json_t *object, const char *name)
{
    return days_since_1970_or_zero(json_member_date(object, name));
}

/* The members that hold principal, interest, penalty, compound interest and costs. */
static const char *const calculated_sums[] = {"principal", "interest", "penalty", "compound",
                                              "costs"};
static const char *const filed_sums[] = {"principal", "term_interest", "penalty_interest",
                                         "compound_interest", "costs"};

static const char *const lump_sums[] = {"principal", "interest", "penalty_interest",
                                        "compound_interest", "costs"};

static void read_sums(const json_t *object, const char *const *members, struct awarded_sums *out)
{
    int64_t *const sums[] = {&out->principal, &out->interest, &out->penalty, &out->compound,
                             &out->costs};
    for (size_t i = 0; i < COUNT_OF(sums); i++)
        *sums[i] = money_fen(json_member_money(object, members[i]));
}

static void read_claimed_sums(const json_t *suit, struct filed_claim *current_claim)
{
    const json_t *result = json_object_get(suit, "result");
    const json_t *notes = json_object_get(result, "notes");
    const int32_t cutoff = day_of_member(json_object_get(suit, "claim"), "cutoff");
    read_sums(result, calculated_sums, &current_claim->sums);
    current_claim->total = current_claim->original_total =
        money_fen(json_member_money(result, "total"));
    if (cutoff != 0) current_claim->interest_until = date_of_days(cutoff - 1);
    read_rates_of_notes(notes, current_claim);
    current_claim->days_per_year =
        json_integer_value(json_path_get(suit, "claim/notes/0/day_base")) == 365 ? 365 : 360;
}

/* Reads the first unpaid day and the loan's rate, each only if all loan notes have the same. */
static void read_start_of_claim(const json_t *notes, struct filed_claim *out)
{
    const json_t *first = json_array_get(notes, 0);
    const char   *rate = json_member_str(first, "annual_rate");
    out->unpaid_from = day_of_member(first, "interest_from");
    if (rate_parse_percent(bytes_str(rate), &out->loan_rate) != GZ_OK) out->loan_rate = -1;
    JSON_EACH(note, notes) {
        if (day_of_member(note, "interest_from") != out->unpaid_from) out->unpaid_from = 0;
        if (!json_member_is(note, "annual_rate", rate) ||
            json_array_size(json_object_get(note, "rate_steps")) > 0)
            out->loan_rate = -1;
    }
}

static void lower_to_rate_of(const json_t *terms, int64_t *lowest)
{
    int64_t rate;
    if (rate_parse_percent(json_member_bytes(terms, "annual_rate"), &rate) == GZ_OK &&
        (*lowest == 0 || rate < *lowest))
        *lowest = rate;
}

static const json_t *notes_of_claim(const json_t *suit)
{
    return json_path_get(suit, "claim/notes");
}

static void read_declaration(const struct loan_history *history, const char *reference,
                             const json_t *complaint, struct filed_claim *out)
{
    if (loan_history_suit_by_reference(history, reference)->declaration.notes.n == 0) return;
    const struct date served_on = due_by_complaint_service_day(history, reference);
    out->penalty_from = served_on.year == 0 ? LOAN_NEVER : days_since_1970_or_zero(served_on);
    JSON_EACH(note, notes_of_claim(complaint)) {
        lower_to_rate_of(note, &out->lowest_rate);
        JSON_EACH(step, json_path_get(note, "rate_steps"))
            lower_to_rate_of(step, &out->lowest_rate);
    }
}

/* Lets the notes fall due that the complaint has left running. */
static void read_due_day(const struct loan_history *history, const char *reference,
                         struct filed_claim *out)
{
    const int32_t decided =
        days_since_1970_or_zero(suit_summarise_decision(history, reference).first_on);
    const bool is_served = out->penalty_from != 0 && out->penalty_from != LOAN_NEVER;
    bool       is_running = false;
    out->due_on = is_served ? out->penalty_from : decided != 0 ? decided : LOAN_NEVER;
    POOL_EACH(note, out->notes) is_running |= sued_note_due_day(note) > out->notes.cutoff;
    if (!is_running) return;
    sued_notes_fall_due(out->notes, out->due_on);
    out->overdue_from = 0;
    POOL_EACH(note, out->notes) {
        const struct claim_loan_note *q = &note->terms;
        const int32_t                 due = sued_note_due_day(note);
        const bool has_instalment = q->schedule_n > 0 && date_to_days(q->schedule->due) < due;
        if (has_instalment || due != sued_note_due_day(out->notes.all)) out->loan_rate = -1;
        if (due > out->overdue_from) out->overdue_from = due;
    }
}

static void add_repayment(struct dated_sum paid, struct memory_pool *pool, struct dated_sums *list)
{
    POOL_APPEND(pool, *list, &paid);
    if (pool->has_failed) return;
    size_t at = list->n - 1;
    for (; at > 0 && list->all[at - 1].day > paid.day; at--) list->all[at] = list->all[at - 1];
    list->all[at] = paid;
}

static const json_t *steps_of_claim(const json_t *suit)
{
    return json_path_get(suit, "result/steps");
}

static void read_payments_of_claim(const json_t *suit, struct memory_pool *pool,
                                   struct filed_claim *out)
{
    JSON_EACH(step, steps_of_claim(suit)) {
        struct awarded_sums paid = {0};
        read_sums(json_object_get(step, "split"), calculated_sums, &paid);
        if (paid.principal > 0)
            add_repayment((struct dated_sum){day_of_member(step, "date"), paid.principal}, pool,
                          &out->repaid);
        out->has_paid_interest |= paid.interest + paid.penalty + paid.compound > 0;
    }
}

/* Reads from the rows of the claim's calculation when the principal fell due. */
static void read_term_of_claim(const json_t *suit, struct filed_claim *out)
{
    int32_t first_overdue = 0, end_of_term = 0;
    read_start_of_claim(notes_of_claim(suit), out);
    JSON_EACH(step, steps_of_claim(suit)) {
        const char   *kind = json_member_str(step, "kind");
        const int32_t from = day_of_member(step, "from"), end = day_of_member(step, "to");
        if (strcmp(kind, "interest") == 0 && end > end_of_term) end_of_term = end;
        if (strcmp(kind, "penalty") == 0 && from != 0 &&
            (first_overdue == 0 || from < first_overdue))
            first_overdue = from;
    }
    out->overdue_from = first_overdue > end_of_term ? first_overdue : end_of_term;
    if (first_overdue != 0 && first_overdue < end_of_term) out->loan_rate = -1;
    if (books_claim_all_due_day(suit) == 0) return;
    /* The books do not say from when interest is unpaid, or what was paid before their day. */
    out->overdue_from = books_claim_all_due_day(suit);
    out->unpaid_from = 0;
    out->has_paid_interest = true;
}

static void add_secured_max(const char *owners, int64_t max, struct filed_claim *claim)
{
    POOL_EACH(sued, claim->liable) {
        if (!security_wording_has_owner(bytes_str(owners), bytes_str(sued->name))) continue;
        if (sued->secured_max < 0 || max == 0) sued->secured_max = max;
        else if (sued->secured_max > 0) sued->secured_max += max;
    }
}

static enum gz_err read_claimed_collateral(const json_t *suit, struct memory_pool *pool,
                                           struct filed_claim *current_claim)
{
    DEFER(wiped_buf_fini) struct buf text = {0};
    JSON_EACH(asset, json_object_get(suit, "collateral")) {
        const struct loan_security item = loan_obligations_decode_collateral(asset);
        const char                *name = pool_copy_string(pool, bytes_str(item.object));
        const char                *owners = pool_copy_string(pool, bytes_str(item.owners));
        POOL_APPEND(pool, current_claim->collateral, &name);
        POOL_APPEND(pool, current_claim->collateral_owners, &owners);
        add_secured_max(owners, money_fen(json_member_money(asset, "max")), current_claim);
        TRY(buf_add_all(&text, text.n == 0 ? "原告对" : "、", name));
    }
    if (text.n > 0) TRY(buf_add_str(&text, "折价或者拍卖、变卖所得的价款优先受偿"));
    current_claim->collateral_claim = pool_copy_string(pool, buf_bytes(&text));
    return GZ_OK;
}

/* --- reading the defendants and their liability ----------------------------------------------- */

/* Returns the party's item among the suit's defendants, or NULL. */
static const json_t *find_defendant_json_of_party(const struct loan_history *history,
                                                  const json_t *suit, const char *party_key)
{
    static const char *const members[] = {"credit_code", "id_number", "name"};
    for (size_t m = 0; m < COUNT_OF(members); m++)
        JSON_EACH(d, json_object_get(suit, "defendants")) {
            const char *key =
                loan_history_find_party_key(history, json_member_bytes(d, members[m]));
            if (key != NULL && strcmp(party_key, key) == 0) return d;
        }
    return NULL;
}

static void read_sued_parties(const struct loan_history *history, const char *reference,
                              const json_t *suit, struct memory_pool *pool,
                              struct filed_claim *current_claim)
{
    POOL_EACH(party, history->parties) {
        if (!suit_has_current_defendant(history, reference, party->key)) continue;
        const json_t     *d = find_defendant_json_of_party(history, suit, party->key);
        const char       *max = json_string_value(json_path_get(d, "guarantee/max"));
        struct sued_party one = {
            party->key, party->label,
            json_member_is(d, "role", "owner") ? LIABLE_COLLATERAL : LIABLE_DEBTOR,
            max == NULL ? NULL : pool_copy_string(pool, bytes_str(max)), .secured_max = -1};
        if (party->is_guarantor)
            one.liability = party->mode == GUARANTEE_MODE_GENERAL ? LIABLE_GENERAL : LIABLE_JOINT;
        POOL_APPEND(pool, current_claim->liable, &one);
    }
}

/* --- updating the claim from supplements and amendments --------------------------------------- */

/* Copies the claimed amounts from a filing's structured data into `current_claim`. Returns false if
 * the data has no amounts. `seen_seq` becomes the claim's amended_seq. */
static bool read_sums_of_filing(const json_t *filing_data, uint64_t seen_seq,
                                struct filed_claim *current_claim)
{
    const json_t     *elements = json_object_get(filing_data, "elements");
    const struct date until = json_member_date(elements, "interest_until");
    if (json_object_get(elements, "principal") == NULL) return false;
    read_sums(elements, books_claim_is_filed_as_lump(elements) ? lump_sums : filed_sums,
              &current_claim->sums);
    current_claim->total = awarded_sums_total(current_claim->sums);
    if (until.year != 0) current_claim->interest_until = until;
    current_claim->has_unread_amendment = false;
    current_claim->amended_seq = seen_seq;
    return true;
}

static void apply_amendment(const json_t *filing_data, uint64_t seen_seq, struct filed_claim *claim)
{
    const struct unamended_claim before = {claim->sums, claim->total, claim->interest_until};
    if (read_sums_of_filing(filing_data, seen_seq, claim) &&
        claim->unamended.interest_until.year == 0)
        claim->unamended = before;
}

/* An amendment from the counter is skipped if it calculates interest up to an earlier date than the
 * current claim. */
static void apply_update(const struct claim_update *update, struct filed_claim *claim)
{
    const json_t *data = update->data;
    if (update->kind == CLAIM_AMENDED_AT_COUNTER &&
        day_of_member(json_object_get(data, "elements"), "interest_until") <
            days_since_1970_or_zero(claim->interest_until))
        return;
    if (update->kind == CLAIM_AMENDED || update->kind == CLAIM_AMENDED_AT_COUNTER)
        apply_amendment(data, update->seen_seq, claim);
    else if (!read_sums_of_filing(data, 0, claim) && update->kind == CLAIM_AMENDED_BY_PDF)
        claim->has_unread_amendment = true;
}

enum gz_err filed_claim_of_papers(const struct claim_papers *papers,
                                  const struct loan_history *history, const char *reference,
                                  struct memory_pool *pool, struct filed_claim *out)
{
    const json_t            *suit = papers->suit;
    const struct loan_event *decided = suit_last_event_of_kinds(history, reference, ON(DECIDED));
    const struct suit_in_history *held = loan_history_suit_by_reference(history, reference);
    *out = (struct filed_claim){
        .sums.fee = money_fen(held->fee.sum) + noticed_fees_of_first_instance(&held->fee_noticed),
        .lacks_complaint = papers->is_unknown || suit_reference_is_entered(reference),
        .has_own_claims = json_array_size(json_object_get(suit, "own_claims")) > 0,
        .days_to_pay = decided != NULL && decided->has_number ? decided->number : -1};
    out->plaintiff =
        pool_copy_string(pool, json_string_bytes(json_path_get(suit, "plaintiff/name")));
    read_sued_parties(history, reference, suit, pool, out);
    const json_t *complaint = papers->is_unknown ? NULL : suit;
    read_claimed_sums(complaint, out);
    read_term_of_claim(complaint, out);
    read_declaration(history, reference, complaint, out);
    out->notes = sued_notes_decode(complaint, pool);
    read_due_day(history, reference, out);
    out->is_on_books = books_claim_all_due_day(complaint) != 0;
    out->drafted_seq = papers->drafted_seq;
    read_payments_of_claim(complaint, pool, out);
    TRY(read_claimed_collateral(suit, pool, out));
    POOL_EACH(update, papers->updates) apply_update(update, out);
    return pool_check_for_failed_allocation(pool);
}

/* --- comparing a part with the claim ---------------------------------------------------------- */

struct pleaded_sums filed_claim_sums(const struct filed_claim *claim)
{
    if (!filed_claim_is_known(claim)) return (struct pleaded_sums){0};
    return (struct pleaded_sums){
        {claim->sums, .day = days_since_1970_or_zero(claim->interest_until)},
        {claim->unamended.sums, .day = days_since_1970_or_zero(claim->unamended.interest_until)},
        claim->unpaid_from,
        claim->penalty_rates.highest};
}

struct judged_sums filed_claim_judged_sums(const struct filed_claim    *claim,
                                           const struct operative_part *p)
{
    const struct pleaded_sums claimed = filed_claim_sums(claim);
    return judged_sums_find(p, &claimed);
}

const struct continued_claim *filed_claim_continue(const struct filed_claim    *claim,
                                                   const struct operative_part *p,
                                                   struct memory_pool          *pool)
{
    const struct continuation c = {p, filed_claim_judged_sums(claim, p), .complaint = claim->notes};
    return continued_claim_make(&c, pool);
}

/* An entry that states no priorities can grant them only in the words of its other orders. */
static bool words_grant_priority(const char *other)
{
    return strstr(other, "优先受偿") != NULL && strstr(other, "不") == NULL &&
           strstr(other, "无") == NULL && strstr(other, "驳回") == NULL;
}

static bool words_name_only_some(struct collateral_names claimed, const char *other)
{
    size_t named = 0;
    POOL_EACH(name, claimed) named += strstr(other, *name) != NULL;
    return named > 0 && named < claimed.n;
}

bool filed_claim_is_known(const struct filed_claim *claim)
{
    return !claim->lacks_complaint && claim->interest_until.year != 0;
}

bool filed_claim_loses_priority(const struct filed_claim *claim, const struct operative_part *p)
{
    if (claim->collateral.n == 0) return false;
    if (p->priorities.n == 0)
        return !words_grant_priority(p->other) || words_name_only_some(claim->collateral, p->other);
    for (size_t i = 0; i < claim->collateral.n; i++)
        if (!operative_part_grants_priority(p, (int)i + 1)) return true;
    return false;
}

json_t *filed_claim_encode(const struct filed_claim *a)
{
    json_t *liable = json_array();
    POOL_EACH(one, a->liable)
        json_array_append_new(
            liable,
            JSON_OBJECT_OF(PUT("name", one->name), PUT("part", liability_codes[one->liability]),
                           PUT_IF(one->max_liability != NULL, "max", one->max_liability)));
    return JSON_OBJECT_OF(
        PUT("liable", liable), PUT("principal", money_of_fen(a->sums.principal)),
        PUT("interest", money_of_fen(a->sums.interest)),
        PUT("penalty", money_of_fen(a->sums.penalty)),
        PUT("compound", money_of_fen(a->sums.compound)), PUT("costs", money_of_fen(a->sums.costs)),
        PUT("total", money_of_fen(a->total)), PUT("first_total", money_of_fen(a->original_total)),
        PUT_IF_ANY("counted_until", json_of_date_unless_unset(a->interest_until)),
        PUT("day_base", json_sprintf("%d", a->days_per_year)),
        PUT("fee", money_of_fen(a->sums.fee)),
        PUT_IF(a->days_to_pay >= 0, "days", json_sprintf("%d", a->days_to_pay)),
        PUT_IF(a->collateral_claim[0] != 0, "other", a->collateral_claim),
        PUT_IF(a->has_unread_amendment, "is_unsure", json_true()));
}

static enum gz_err decode_input(struct bytes text, struct json_input_errors *refusals, void *in)
{
    return claim_input_decode(text, refusals, in);
}

struct sued_notes sued_notes_decode(const json_t *suit, struct memory_pool *pool)
{
    DEFER(wiped_buf_fini) struct buf memory = {0};
    const json_t                    *claim = json_object_get(suit, "claim");
    const json_t                    *numbered = json_object_get(suit, "notes");
    struct json_input_errors         refusals;
    struct claim_input               in;
    if (claim == NULL) return (struct sued_notes){0};
    DEFER(free_secret_text) char *text = json_dumps(claim, JSON_COMPACT);
    enum gz_err                   e = GZ_MEMORY;
    if (text != NULL)
        e = json_calculation_run_in_arena(decode_input, bytes_str(text), &memory, &refusals, &in);
    pool->has_failed |= e == GZ_MEMORY;
    if (e != GZ_OK) return (struct sued_notes){0};
    const struct sued_notes notes = sued_notes_of_claim(&in, pool);
    for (size_t i = 0; i < notes.n; i++)
        notes.all[i].number =
            pool_copy_string(pool, json_member_bytes(json_array_get(numbered, i), "no"));
    return notes;
}

json_t *sued_notes_encode(struct sued_notes notes)
{
    DEFER(pool_fini) struct memory_pool pool = {0};
    DEFER(wiped_buf_fini) struct buf    text = {0};
    const struct claim_input            in = sued_notes_to_claim(notes, &pool);
    if (pool.has_failed || claim_input_encode(&in, &text) != GZ_OK) return NULL;
    json_t *numbered = json_array();
    POOL_EACH(note, notes) json_array_append_new(numbered, JSON_OBJECT_OF(PUT("no", note->number)));
    return JSON_OBJECT_OF(PUT("claim", json_parse(buf_bytes(&text))), PUT("notes", numbered));
}

/* The decision outweighs an omission. */
static bool is_party_to_suit(const struct loan_history *h, const char *reference, const char *key)
{
    const struct operative_part   *part = loan_history_suit_by_reference(h, reference)->part;
    const struct party_in_history *party = loan_history_party_by_key(h, key);
    if (part != NULL && party->is_omitted && !party->is_mistaken)
        POOL_EACH(one, part->liable)
            if (one->liability != LIABLE_NONE && strcmp(one->key, key) == 0) return true;
    return suit_has_current_defendant(h, reference, key);
}

enum gz_err entered_suit_compose(const struct loan_obligations *o, const json_t *branch,
                                 const struct loan_history *h, const char *reference, json_t **out)
{
    DEFER(json_unref) json_t *suit = json_copy(o->merged);
    DEFER(json_unref) json_t *defendants = json_array(), *collateral = json_array();
    POOL_EACH(p, o->persons) {
        const char *key = loan_history_find_party_key(h, bytes_str(p->key));
        if (!p->is_only_in_contract && key != NULL && is_party_to_suit(h, reference, key))
            TRY(json_append(defendants, suit_selection_defendant(o, p)));
    }
    POOL_EACH(s, o->securities)
        if (s->state == SECURITY_CLAIMED) TRY(json_append(collateral, json_incref(s->details)));
    TRY(json_put(suit, "defendants", json_incref(defendants)));
    TRY(json_put(suit, "collateral", json_incref(collateral)));
    if (json_object_update_new(
            suit, JSON_OBJECT_OF(PUT("court", loan_history_suit_by_reference(h, reference)->court),
                                 PUT("contract", JSON_OBJECT_OF(PUT("no", h->contract_no))),
                                 PUT_IF_ANY("plaintiff", json_deep_copy(json_object_get(
                                                             branch, "plaintiff"))))) != 0)
        return GZ_MEMORY;
    *out = json_incref(suit);
    return GZ_OK;
}

enum gz_err filed_claim_of_sources(const struct loan_sources *s, const struct loan_history *h,
                                   const char *reference, struct memory_pool *pool,
                                   struct filed_claim *out)
{
    DEFER(json_unref) json_t  *composed = NULL;
    const struct claim_papers *stored;
    TRY(s->read_claim(s, reference, &stored));
    struct claim_papers papers = *stored;
    if (suit_reference_is_entered(reference)) {
        TRY(entered_suit_compose(&s->obligations, suit_settings_for_branch(s->settings, s->facts),
                                 h, reference, &composed));
        papers.suit = composed;
    }
    return filed_claim_of_papers(&papers, h, reference, pool, out);
}
