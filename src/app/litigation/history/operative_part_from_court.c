#include "app/litigation/history/operative_part_from_court.h"

#include "app/form/fee_fields.h"
#include "app/form/operative_part_form.h"
#include "app/litigation/history/suit_judgment_state.h"
#include "app/litigation/history/operative_part_diff.h"
#include "app/litigation/history/paper_doubts.h"
#include "app/operative_part_json.h"
#include "base/case_number.h"
#include "base/text.h"
#include "base/wiped_buf.h"
#include "host/json_ref.h"
#include "host/json_type_conversions.h"
#include "litigation/remand_for_retrial.h"

/* --- parsing the operative part that the court has sent --------------------------------------- */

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
    struct court_operative_part *court_part = suit->court_part =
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

/* --- comparing the court's operative part with the one that staff have entered ---------------- */

static bool is_operative_part_in_state(const struct suit_in_history   *suit,
                                       enum court_operative_part_state state)
{
    return suit->court_part != NULL && suit->court_part->state == state;
}

static const char *received_file_digest(const struct suit_in_history *suit)
{
    const bool is_seen = is_operative_part_in_state(suit, COURT_PART_READY) ||
                         is_operative_part_in_state(suit, COURT_PART_UNUSABLE);
    return is_seen ? suit->court_part->digest : "";
}

const struct operative_part *court_operative_part_if_ready(const struct suit_in_history *suit)
{
    return is_operative_part_in_state(suit, COURT_PART_READY) ? &suit->court_part->part : NULL;
}

const char *court_operative_part_digest(const struct suit_in_history *suit)
{
    return court_operative_part_has_unseen_warning(suit, NULL) ? suit->court_part->warned_digest
                                                               : received_file_digest(suit);
}

bool court_operative_part_has_unseen_warning(const struct suit_in_history *suit,
                                             const struct judgment_entry  *entry)
{
    const char *warned = suit->court_part == NULL ? "" : suit->court_part->warned_digest;
    return warned[0] != 0 && (entry == NULL || strcmp(entry->court_file_digest, warned) != 0);
}

/* An unpaid entry stays in doubt until staff make a new one, even if the judge corrects first. */
void court_operative_part_heed_warning(struct loan_history *h, struct suit_in_history *suit)
{
    const struct court_operative_part *sent = suit->court_part;
    if (sent == NULL || sent->differing_digest[0] == 0 || suit->paid_on.year != 0) return;
    const struct judgment_entry *entry = judgment_current_operative_part(h, suit->reference);
    if (entry == NULL) return;
    if (!court_operative_part_has_unseen_warning(suit, entry) &&
        strcmp(entry->court_file_digest, sent->differing_digest) != 0)
        return;
    const struct discrepancy_to_verify doubt = {
        CHECK_PART_DIFFERS, suit->reference, entry->record,
        .since = sent->differs_since.year != 0 ? sent->differs_since : sent->confirmed_on};
    const struct debt_stop stop = {STOP_PAPER_DIFFERS, doubt.since, .source = entry->record};
    if (debt_stop_is_answered(suit, &stop)) return;
    debt_stop_add(h, suit, stop);
    discrepancy_add_to_history(h, doubt, BYTES_LIT(PART_DIFFERS_WORDS));
}

const struct operative_part *court_operative_part_with_sums_of(const struct suit_in_history *suit,
                                                               const struct operative_part  *own)
{
    const struct operative_part *court = court_operative_part_if_ready(suit);
    const bool is_same = court != NULL && court->counted_until == own->counted_until &&
                         court->sums.principal == own->sums.principal &&
                         awarded_sums_total(court->sums) == awarded_sums_total(own->sums);
    return is_same ? court : NULL;
}

const struct court_operative_part *court_operative_part_to_prefill(
    const struct suit_in_history *suit)
{
    return is_operative_part_in_state(suit, COURT_PART_READY) && suit->part_due_on.year != 0
               ? suit->court_part
               : NULL;
}

/* A reviewer's word covers only the entry that he saw, so whatever takes its place returns to him.
 * The court's own values need no reviewer. */
static bool replaces_confirmed_part(const struct loan_history    *h,
                                    const struct suit_in_history *suit,
                                    const struct judgment_entry  *entry)
{
    if (court_operative_part_if_ready(suit) != NULL && suit->court_part->differences[0] == 0)
        return false;
    POOL_EACH(e, suit->entries)
        if (e->kind == ENTRY_IS_OPERATIVE_PART && !e->is_in_force &&
            e->instance == entry->instance &&
            identifier_list_contains(h->checks.verified_records, bytes_str(e->record)))
            return true;
    return false;
}

/* If staff typed in a judgment's operative part before the court's version arrived, they need not
 * look at it again if the two agree. */
enum gz_err compare_staff_and_court_operative_parts(struct loan_history    *h,
                                                    struct suit_in_history *suit)
{
    DEFER(wiped_buf_fini) struct buf   differences = {0};
    const struct suit_decision_summary j = suit_summarise_decision(h, suit->reference);
    const struct judgment_entry       *entry = judgment_current_operative_part(h, suit->reference);
    struct court_operative_part       *court_part = suit->court_part;
    if (court_part != NULL && court_part->is_of_first_judgment &&
        ((j.is_decided_on_appeal && j.appeal_result != RESULT_UPHELD) ||
         j.document_kind == DECIDED_BY_SETTLEMENT))
        court_part->state = COURT_PART_SUPERSEDED;
    if (entry == NULL) suit->part_due_on = j.latest_on;
    if (entry == NULL || is_operative_part_in_state(suit, COURT_PART_NOT_DOWNLOADED) ||
        suit_lacks_appeal_result(h, suit->reference))
        return GZ_OK;
    if (court_part != NULL && court_part->state == COURT_PART_READY) {
        TRY(operative_part_describe_differences(h, suit, &differences));
        court_part->differences = pool_copy_string(&h->pool, buf_bytes(&differences));
    }
    const struct date            since = court_part != NULL ? court_part->confirmed_on : entry->on;
    /* An older release may have accepted the court's file without its further orders. */
    const struct operative_part *sent = court_operative_part_if_ready(suit);
    const bool                   is_seen =
        (strcmp(entry->court_file_digest, court_operative_part_digest(suit)) == 0 ||
         strcmp(entry->court_file_digest, received_file_digest(suit)) == 0) &&
        (sent == NULL || sent->further_orders[0] == 0 || entry->part->further_orders[0] != 0);
    if (!is_seen && (entry->court_file_digest[0] != 0 || differences.n > 0))
        suit->part_due_on = since;
    if (is_seen) TRY(paper_doubts_describe_for_reviewer(suit, entry, &differences));
    if (is_seen && replaces_confirmed_part(h, suit, entry))
        TRY(buf_add_str(&differences, "判项在复核确认之后有更正。"));
    if (is_seen && differences.n > 0)
        discrepancy_add_to_history(h,
                                   (struct discrepancy_to_verify){CHECK_OPERATIVE_PART,
                                                                  suit->reference, entry->record,
                                                                  .since = since},
                                   buf_bytes(&differences));
    return GZ_OK;
}
