#include "app/litigation/history/gather/docket_to_history_events.h"

#include <string.h>

#include "app/form/fee_fields.h"
#include "app/form/operative_part_form.h"
#include "app/litigation/history/course/suit_progress.h"
#include "app/litigation/history/gather/property_entries.h"
#include "app/litigation/history/state/debt_stop.h"
#include "app/litigation/history/state/loan_party_lookup.h"
#include "app/operative_part_json.h"
#include "app/pleaded_declaration.h"
#include "base/case_number.h"
#include "base/text.h"
#include "host/json_ref.h"
#include "host/json_type_conversions.h"
#include "litigation/case/enforcement_number.h"
#include "litigation/case/service.h"
#include "litigation/case/settlement_request_replies.h"
#include "litigation/case_decisions.h"
#include "litigation/lenient_text_compare.h"
#include "litigation/remand_for_retrial.h"

/* The most defendants, loan notes or assets that one event of a suit can list. */
enum { NAMES_MAX = 100 };

/* --- mapping a suit's parties, loan notes and assets to their keys ---------------------------- */

static bool is_party_listed_as_defendant(const struct loan_history              *history,
                                         const struct participant_list_as_filed *participant_list,
                                         const char                             *party_key)
{
    POOL_EACH(other, *participant_list)
        if (other->role == ON_FILE_DEFENDANT &&
            loan_history_find_party_key(history, bytes_str(other->id_number)) == party_key)
            return true;
    return false;
}

/* Matches the defendant to one of the loan's parties, and stores that party's identifier. The name
 * is tried if the identity number does not match, since the number may have been corrected after
 * filing. An unknown defendant, such as an heir, is added as a new party. */
static void set_defendant_key(struct loan_history                    *history,
                              const struct participant_list_as_filed *participant_list,
                              struct party_as_filed                  *defendant)
{
    const struct bytes number = bytes_str(defendant->id_number);
    const struct bytes name = bytes_str(defendant->name);
    const char        *key = party_key_by_number_or_name(history, number, name);
    if (key != NULL && key != loan_history_find_party_key(history, number) &&
        is_party_listed_as_defendant(history, participant_list, key))
        key = NULL;
    if (key == NULL) {
        const struct note_asset_or_party_key own =
            note_asset_or_party_key_from_name(number.n > 0 ? number : name);
        if (own.text[0] == 0) return;
        key = pool_copy_string(&history->pool, bytes_str(own.text));
        const struct party_in_history party = {.key = key,
                                               .name = pool_copy_string(&history->pool, name),
                                               .number = number.n > 0 ? key : NULL};
        POOL_APPEND(&history->pool, history->parties, &party);
    }
    defendant->key = key;
}

/* Returns the identifiers of the loan notes that the suit claims. If the suit names none, the
 * result is a NULL list, which means all notes. */
static struct identifier_list keys_of_loan_notes_claimed_in_suit(struct suit_as_filed *on_file)
{
    if (on_file->loan_note_numbers.n == 0) return (struct identifier_list){0};
    struct identifier_list keys = {pool_alloc(&on_file->pool, sizeof *keys.all), 0};
    for (size_t i = 0; i < on_file->loan_note_numbers.n && i < NAMES_MAX; i++) {
        if (on_file->loan_note_numbers.all[i].n == 0) continue;
        const struct bytes key = bytes_str(pool_copy_string(
            &on_file->pool,
            bytes_str(note_asset_or_party_key_from_name(on_file->loan_note_numbers.all[i]).text)));
        POOL_APPEND(&on_file->pool, keys, &key);
    }
    return keys;
}

static bool is_asset_collateral_in_suit(const struct suit_as_filed      *on_file,
                                        const struct frozen_asset_label *asset)
{
    POOL_EACH(name, on_file->collateral)
        if (texts_compare_leniently(*name, bytes_str(asset->name)) == TEXTS_SAME) return true;
    return false;
}

/* Returns the identifiers of the collateral that the suit claims. If there is none, the list is
 * empty but not NULL, because a NULL list means all collateral. */
static struct identifier_list keys_of_collateral_claimed_in_suit(const struct loan_history *history,
                                                                 struct suit_as_filed      *on_file)
{
    struct identifier_list keys = {pool_alloc(&on_file->pool, sizeof *keys.all), 0};
    POOL_EACH(asset, history->things) {
        const struct bytes key = bytes_str(asset->key);
        if (keys.n < NAMES_MAX && is_asset_collateral_in_suit(on_file, asset))
            POOL_APPEND(&on_file->pool, keys, &key);
    }
    return keys;
}

/* --- adding one filed suit to the loan's history ---------------------------------------------- */

static struct participant_list_snapshot convert_participants_to_party_keys(
    const struct participant_list_as_filed *list, struct memory_pool *pool)
{
    struct participant_list_snapshot participant_list = {.valid_from_ms = list->at_ms,
                                                         .valid_from_day = list->on};
    POOL_EACH(p, *list) {
        const char        *name = p->role == ON_FILE_BANK ? EVENT_BANK : p->key;
        const struct bytes key = name[0] == 0 ? (struct bytes){0} : bytes_str(name);
        POOL_APPEND(pool, participant_list.party_ids, &key);
    }
    return participant_list;
}

static struct optional_amount decode_optional_amount(const json_t *object, const char *field)
{
    struct optional_amount s = {0};
    s.is_known = money_decode(json_member_bytes(object, field), &s.sum) == GZ_OK;
    return s;
}

enum gz_err docket_events_add_for_suit(const struct suit_as_filed                 *on_file,
                                       enum side_that_deadlines_are_calculated_for viewpoint,
                                       struct loan_history                        *history)
{
    DEFER(pool_fini) struct memory_pool scratch = {0};
    const struct court_status          *status = &on_file->status;
    /* After a remand, the court's status may still call the case concluded. So if the docket shows
     * the case as accepted (pending), that state is used instead. */
    const char                         *state = status->progress.state == COURT_ACCEPTED
                                                    ? court_filing_state_name(COURT_ACCEPTED)
                                                    : status->state_name;
    struct suit_as_recorded_by_court    c = {
        .reference = on_file->reference,
        .received_on = on_file->received_on,
        .state = docket_code_from_name(state),
        .docket = status->progress.docket,
        .fee = decode_optional_amount(status->fee.stored, "amount"),
        .fee_paid = decode_optional_amount(status->fee.stored, "paid"),
        .fee_due_by = status->fee.due_by,
        .supplement_due_by = status->supplement.due_by,
        .loan_notes = on_file->loan_note_numbers,
        .collateral = on_file->collateral,
    };
    POOL_EACH(one, on_file->participant_lists) {
        const struct participant_list_snapshot participant_list =
            convert_participants_to_party_keys(one, &scratch);
        POOL_APPEND(&scratch, c.participant_lists, &participant_list);
    }
    c.is_mediation_void = settlement_is_void(&status->progress);
    struct suit_in_history *suit = loan_history_get_or_add_suit(history, c.reference);
    if (suit == NULL || scratch.has_failed) return GZ_MEMORY;
    suit->course = docket_to_loan_events(&c, viewpoint, &history->pool, &history->events);
    suit->state = pool_copy_string(&history->pool, bytes_str(state));
    suit->case_number = pool_copy_string(&history->pool, bytes_str(status->case_number));
    suit->fee = c.fee;
    suit->fee_credited = c.fee_paid;
    suit->payment_code = pool_copy_string(&history->pool, bytes_str(status->fee.payment_code));
    suit->costs = money_fen(on_file->costs);
    suit->fee_noticed.claimed = money_fen(on_file->claimed);
    POOL_EACH(asset, suit->course.frozen_assets)
        POOL_APPEND(&history->pool, history->things, asset);
    return loan_history_check_out_of_memory(history);
}

static void stop_for_early_service(const struct docket *d, struct loan_history *history,
                                   struct suit_in_history *suit)
{
    const struct docket_entry *e = service_find_doubt_on_effect(d);
    if (e == NULL || e->on.year == 0) return;
    debt_stop_add(history, suit,
                  (struct debt_stop){STOP_EARLY_SERVICE, e->on, iso_date_text_of(e->on).text,
                                     "公告期满才视为送达，此后才起算上诉期。请联系法院更正。"});
}

static void add_enforcement_numbers(const struct docket *d, const struct suit_in_history *suit,
                                    struct loan_history *history)
{
    DOCKET_EACH(e, d) {
        const struct loan_event step = {.kind = EVENT_ENFORCEMENT_NUMBERED,
                                        .on = e->on,
                                        .suit = bytes_str(suit->reference),
                                        .code = enforcement_number_of_entry(e)};
        if (step.code.n > 0) loan_event_list_add(&history->enforcement_steps, step);
    }
}

static enum gz_err add_filed_suit_to_history(struct suit_as_filed *on_file, const char *court_name,
                                             struct loan_history *history)
{
    POOL_EACH(participant_list, on_file->participant_lists)
        for (size_t i = 0; i < participant_list->n && i < NAMES_MAX; i++)
            if (participant_list->all[i].role == ON_FILE_DEFENDANT)
                set_defendant_key(history, participant_list, &participant_list->all[i]);
    on_file->loan_note_numbers = keys_of_loan_notes_claimed_in_suit(on_file);
    on_file->collateral = keys_of_collateral_claimed_in_suit(history, on_file);
    TRY(pool_check_for_failed_allocation(&on_file->pool));
    struct suit_in_history *suit = loan_history_get_or_add_suit(history, on_file->reference);
    if (suit == NULL) return GZ_MEMORY;
    suit->court = pool_copy_string(&history->pool, bytes_str(court_name));
    POOL_EACH(number, on_file->declared_notes) {
        const struct bytes copy = bytes_str(pool_copy_string(&history->pool, *number));
        POOL_APPEND(&history->pool, suit->declaration.notes, &copy);
    }
    received_decision_add_from_docket(on_file, history, suit);
    TRY(court_operative_part_add_to_suit(on_file, history, suit));
    add_enforcement_numbers(&on_file->status.progress.docket, suit, history);
    stop_for_early_service(&on_file->status.progress.docket, history, suit);
    return docket_events_add_for_suit(on_file, VIEWPOINT_OF_BANK, history);
}

/* --- adding all of a loan's filed suits to its history ---------------------------------------- */

/* Returns a copy into which the history's keys can be written. Only its pool must be freed. */
static struct suit_as_filed copy_for_keys(const struct suit_as_filed *on_file)
{
    struct suit_as_filed copy = *on_file;
    copy.pool = (struct memory_pool){0};
    copy.participant_lists = (typeof(copy.participant_lists)){0};
    POOL_EACH(list, on_file->participant_lists) {
        struct participant_list_as_filed own = {list->at_ms, list->on, .stored = list->stored};
        POOL_EACH(party, *list) POOL_APPEND(&copy.pool, own, party);
        POOL_APPEND(&copy.pool, copy.participant_lists, &own);
    }
    return copy;
}

static enum gz_err add_suit_at_court(const struct suit_sources *suit, struct loan_history *history,
                                     struct reported_appeals *appeals)
{
    struct suit_as_filed on_file = copy_for_keys(suit->on_file);
    const enum gz_err    e = add_filed_suit_to_history(&on_file, suit->court_name, history);
    if (e == GZ_OK) {
        struct reported_appeal appeal = reported_appeal_from_docket(
            loan_history_suit_by_reference(history, suit->reference)->reference, &on_file);
        appeal.void_papers = void_entries_read_docket(suit->whole_docket, &history->pool);
        reported_appeal_add_publications(&on_file, &history->pool, &appeal);
        POOL_APPEND(&history->pool, *appeals, &appeal);
    }
    pool_fini(&on_file.pool);
    return e;
}

enum gz_err docket_events_add_to_history(const struct loan_sources *s, struct loan_history *history,
                                         struct reported_appeals *appeals)
{
    POOL_EACH(suit, s->suits)
        POOL_EACH(thing, suit->requests)
            property_entries_add_request(history, suit->reference, thing->name, thing->number);
    for (size_t i = s->suits.n; i-- > 0;)
        if (s->suits.all[i].on_file != NULL)
            TRY(add_suit_at_court(&s->suits.all[i], history, appeals));
    return loan_history_check_out_of_memory(history);
}

static void add_handed_in_complaint(const struct suit_sources *stored, struct loan_history *history,
                                    struct suit_in_history *suit)
{
    const json_t *sums = json_object_get(stored->handed_in, "result");
    suit->costs = money_fen(decode_optional_amount(sums, "costs").sum);
    suit->declaration.notes = pleaded_declaration_list_notes(stored->handed_in, &history->pool);
    if (stored->is_version_unknown) return;
    suit->fee_noticed.claimed = money_fen(decode_optional_amount(sums, "total").sum);
    /* Without its court, the suit's number would find no other loan of its case. */
    if (suit->court[0] == 0)
        suit->court =
            pool_copy_string(&history->pool, json_member_bytes(stored->handed_in, "court"));
}

void set_costs_of_suits_filed_on_paper(const struct loan_sources *s, struct loan_history *history)
{
    POOL_EACH(suit, history->suits) {
        if (!suit->is_at_counter || suit->is_entered || suit->state[0] != 0) continue;
        POOL_EACH(stored, s->suits)
            if (stored->handed_in != NULL && strcmp(stored->reference, suit->reference) == 0)
                add_handed_in_complaint(stored, history, suit);
    }
}

/* Returns true if a party whom the court failed to serve was served later. Staff may have entered a
 * service, for example by public notice, that the docket lacks. */
static bool was_party_served_after_failed_attempt(const struct loan_history   *history,
                                                  const char                  *reference,
                                                  const struct unserved_party *party)
{
    POOL_EACH(e, history->events)
        if (loan_event_kind_is_in(e, ON(SERVED) | ON(DECISION_SERVED) | ON(SETTLEMENT_SERVED)) &&
            bytes_equal_c_string(e->suit, reference) &&
            bytes_equal_c_string(e->party, party->party_id) &&
            loan_event_days_since_1970(e) > days_since_1970_or_zero(party->since))
            return true;
    return false;
}

void mark_closed_suits_with_unknown_outcome(struct loan_history *history)
{
    POOL_EACH(suit, history->suits) {
        const char *reference = suit->reference;
        size_t      kept = 0;
        POOL_EACH(party, suit->course.unserved)
            if (suit_event_ending_without_judgment(history, reference) == NULL &&
                !was_party_served_after_failed_attempt(history, reference, party))
                suit->course.unserved.all[kept++] = *party;
        suit->course.unserved.n = kept;
        if (kept == 0) suit->course.unserved_on = (struct date){0};
        suit->is_end_unknown =
            suit->built->settlement_signature_record == NULL &&
            strcmp(suit->state, court_filing_state_name(COURT_CONCLUDED)) == 0 &&
            suit_last_event_of_kinds(history, reference,
                                     ON(DECIDED) | ON(EFFECTIVE) | ON_SUIT_ENDS) == NULL;
    }
}

/* Sets the key of each party that the judgment's data names as liable. Returns false if one of them
 * is not a defendant whom the bank knows. */
static bool assign_liable_party_keys(const struct participant_list_as_filed *participant_list,
                                     struct operative_part                  *p)
{
    POOL_EACH(one, p->liable) {
        if (one->party_number < 1 || (size_t)one->party_number > participant_list->n) return false;
        const struct party_as_filed *party = &participant_list->all[one->party_number - 1];
        if (party->role != ON_FILE_DEFENDANT || party->key[0] == 0) return false;
        one->key = party->key;
    }
    return true;
}

/* Returns a message if the operative part that the court has sent does not belong to this suit and
 * this decision, or NULL if it does. */
static const char *find_operative_part_mismatch(const struct suit_as_filed        *on_file,
                                                struct case_decision               decision,
                                                const struct court_operative_part *court_part,
                                                struct operative_part             *p)
{
    const struct docket *docket = &on_file->status.progress.docket;
    const bool           is_agreed = decision.result == RESULT_MEDIATION;
    /* Some stored dockets tie an upheld judgment's part to the appeal court's paper. */
    const char          *newest =
        docket_entry_file_hash(docket_find_entry_with_decision_pdf(on_file->status.stored, docket));
    if (!case_number_is_same(p->case_number, on_file->status.case_number) &&
        !remand_is_former_number(docket, p->case_number))
        return "法院判项数据的案号与本案不符";
    if (p->pdf_hash[0] != 0 && strcmp(p->pdf_hash, court_part->decision_digest) != 0 &&
        strcmp(p->pdf_hash, newest) != 0)
        return "法院判项数据所对应的文书不是本案现有的裁判文书";
    if (decision.newest_entry->code == DOCKET_DECISION &&
        is_agreed != (p->document_kind == DECIDED_BY_SETTLEMENT))
        return "法院判项数据的文书类型与本案的裁判不符";
    if (!assign_liable_party_keys(suit_as_filed_participants_at(on_file, NULL), p))
        return "法院判项数据中有无法对应到本案被告的当事人";
    return NULL;
}

static void copy_unrecorded_members(const struct operative_part *p, struct memory_pool *pool,
                                    struct operative_part *out)
{
    out->dismisses_rest = p->dismisses_rest;
    out->preservation_fee = p->preservation_fee;
    out->publication_fee = p->publication_fee;
    out->is_compared = p->is_compared;
    out->is_text_compared = p->is_text_compared;
    out->reason = pool_copy_string(pool, bytes_str(p->reason));
    POOL_EACH(paid, p->repayments) POOL_APPEND(pool, out->repayments, paid);
    POOL_EACH(paid, p->declined) POOL_APPEND(pool, out->declined, paid);
    out->has_all_repayments = p->has_all_repayments;
    POOL_EACH(piece, p->differences) {
        const struct orders_piece copy = {piece->kind, piece->sentence,
                                          pool_copy_string(pool, bytes_str(piece->data)),
                                          pool_copy_string(pool, bytes_str(piece->paper))};
        POOL_APPEND(pool, out->differences, &copy);
    }
}

/* Converts the operative part that the court has sent to the form in which staff's entries are
 * stored. The defendants' share of the court fee counts as debt only if they pay it to the bank. */
static enum gz_err convert_court_orders_to_staff_entry_format(
    const struct operative_part *p, struct date decided_on, struct memory_pool *pool,
    struct court_operative_part *court_part)
{
    struct operative_part adopted = *p;
    fee_fields_adopt(&adopted);
    json_t *stored = court_part->entry_json = operative_part_form_answers(&adopted);
    if (stored == NULL) return GZ_MEMORY;
    court_part->fee_payable_to_court = p->sums.fee - operative_part_fee_to_plaintiff(p);
    TRY(operative_part_record_encode(p, stored));
    TRY(json_put(stored, "fee",
                 json_of_money(money_of_fen(p->sums.fee - court_part->fee_payable_to_court))));
    (void)operative_part_record_decode(stored, pool, &court_part->part);
    court_part->terms = operative_part_debt_terms(
        &court_part->part, judged_sums_find(&court_part->part, &(struct pleaded_sums){0}),
        days_since_1970_or_zero(decided_on), pool);
    copy_unrecorded_members(p, pool, &court_part->part);
    court_part->state = COURT_PART_READY;
    return GZ_OK;
}

static enum gz_err parse_operative_part_file(const struct suit_as_filed  *on_file,
                                             struct case_decision         decision,
                                             struct memory_pool          *pool,
                                             struct court_operative_part *court_part)
{
    DEFER(pool_fini) struct memory_pool scratch = {0};
    DEFER(json_unref) json_t *json = on_file->operative_part.n > OPERATIVE_FILE_MAX
                                         ? NULL
                                         : json_parse(buf_bytes(&on_file->operative_part));
    struct operative_part     p;
    const enum gz_err         e = operative_part_from_json(json, &scratch, &p);
    if (e == GZ_MEMORY) return e;
    const char *misfit = e == GZ_MISMATCH ? "法院判项数据的格式版本无法识别，可请运维人员升级系统"
                         : e != GZ_OK
                             ? "法院判项数据的内容无法读取"
                             : find_operative_part_mismatch(on_file, decision, court_part, &p);
    if (misfit == NULL)
        return convert_court_orders_to_staff_entry_format(
            &p, docket_entry_event_date(decision.newest_entry), pool, court_part);
    court_part->state = COURT_PART_UNUSABLE;
    court_part->unusable_reason = misfit;
    return GZ_OK;
}

enum gz_err court_operative_part_add_to_suit(const struct suit_as_filed *on_file,
                                             struct loan_history *h, struct suit_in_history *suit)
{
    const json_t              *status = on_file->status.stored;
    const struct docket       *docket = &on_file->status.progress.docket;
    const struct case_decision decision = case_decisions_read(docket).orders;
    const bool                 differs = on_file->status.part_differs_since.year != 0;
    const struct docket_entry *entry = decision.operative_part_entry;
    if (entry == NULL) return GZ_OK;
    struct court_operative_part *court_part = suit->built->court_part =
        pool_alloc(&h->pool, sizeof *court_part);
    if (court_part == NULL) return GZ_MEMORY;
    const char *paper = docket_entry_file_hash(docket_find_entry_with_orders_pdf(status, docket));
    *court_part = (struct court_operative_part){
        COURT_PART_NOT_DOWNLOADED,
        .digest = pool_copy_string(&h->pool, bytes_str(entry->file_hash)),
        .confirmed_on = docket_entry_event_date(entry),
        .remark = pool_copy_string(&h->pool, bytes_str(entry->text)),
        .is_of_first_judgment = decision.newest_entry->code == DOCKET_DECISION &&
                                decision.newest_entry->result != RESULT_MEDIATION,
        .filing_id = on_file->filing_id,
        .decision_digest = pool_copy_string(&h->pool, bytes_str(paper)),
        .unusable_reason = "",
        .differs_since = on_file->status.part_differs_since,
        .differing_digest = pool_copy_string(&h->pool, bytes_str(on_file->status.differing_part)),
        .differences = ""};
    if (differs) {
        const struct hash warned = hash_of(SUITE_GM, bytes_str(entry->file_hash));
        text_to_hex(BYTES_OF(warned.b), court_part->warned_digest);
    }
    return on_file->operative_part.n == 0
               ? GZ_OK
               : parse_operative_part_file(on_file, decision, &h->pool, court_part);
}

void received_decision_add(struct received_decision paper, struct loan_history *h,
                           struct suit_in_history *suit)
{
    if (suit == NULL || paper.key[0] == 0) return;
    if (suit->built->papers == NULL)
        suit->built->papers = pool_alloc(&h->pool, sizeof *suit->built->papers);
    paper.key = pool_copy_string(&h->pool, bytes_str(paper.key));
    if (suit->built->papers != NULL) POOL_APPEND(&h->pool, *suit->built->papers, &paper);
}

void received_decision_add_from_docket(const struct suit_as_filed *on_file, struct loan_history *h,
                                       struct suit_in_history *suit)
{
    const struct docket        *docket = &on_file->status.progress.docket;
    const struct case_decisions list = case_decisions_read(docket);
    const struct docket_entry  *decision = list.orders.newest_entry;
    if (decision == NULL) return;
    if (suit->built->papers == NULL)
        suit->built->papers = pool_alloc(&h->pool, sizeof *suit->built->papers);
    if (suit->built->papers != NULL) suit->built->papers->filing_id = on_file->filing_id;
    if (list.result == RESULT_CHANGED)
        received_decision_add((struct received_decision){docket_entry_file_hash(list.first.paper),
                                                         on_file->filing_id,
                                                         .instance = DECIDED_IN_FIRST_INSTANCE},
                              h, suit);
    const struct docket_entry *paper =
        docket_find_entry_with_orders_pdf(on_file->status.stored, docket);
    received_decision_add(
        (struct received_decision){docket_entry_file_hash(paper), on_file->filing_id,
                                   .instance = decision->code == DOCKET_APPEAL_DECISION
                                                   ? DECIDED_IN_SECOND_INSTANCE
                                                   : DECIDED_IN_FIRST_INSTANCE},
        h, suit);
    const struct case_decisions decisions = case_decisions_read(docket);
    if (decisions.result == RESULT_UPHELD)
        received_decision_add(
            (struct received_decision){docket_entry_file_hash(decisions.appeal.paper),
                                       on_file->filing_id, .instance = DECIDED_IN_SECOND_INSTANCE},
            h, suit);
}
