#include "app/litigation/notice/draft_debtor_letters.h"

#include <stdio.h>
#include <string.h>

#include "app/audit_note.h"
#include "app/litigation/history/build/loan_history.h"
#include "app/litigation/notice/compose_debtor_letter.h"
#include "app/litigation/suit/suit_manual_edits.h"
#include "app/loan/loan_access_scope.h"
#include "base/beijing.h"
#include "base/refusal.h"
#include "base/text.h"
#include "base/wiped_buf.h"
#include "host/host.h"
#include "host/json_object_builder.h"
#include "host/json_ref.h"
#include "host/json_type_conversions.h"
#include "host/turn.h"
#include "store/evidence/search.h"

enum { NUMBER_LETTERS = 8, NUMBER_SIZE = 48, ADDRESS_MIN = 5, REASON_MIN = 2 };

/* Makes a letter's number, such as "TZ20261222-7K3M9QXA". The number is random, because after a
 * database restore a counter would repeat the numbers of letters already sent. */
static const char *random_letter_number(struct date day, char out[NUMBER_SIZE])
{
    static const char signs[] = "0123456789ABCDEFGHJKMNPQRSTVWXYZ";
    uint8_t           drawn[NUMBER_LETTERS + 1] = {0};
    random_nonce(drawn, NUMBER_LETTERS);
    for (size_t i = 0; i < NUMBER_LETTERS; i++)
        drawn[i] = (uint8_t)signs[drawn[i] % (sizeof signs - 1)];
    (void)snprintf(out, NUMBER_SIZE, "TZ%04d%02d%02d-%s", day.year, day.month, day.day,
                   (const char *)drawn);
    return out;
}

/* --- reading a loan's existing letters to debtors --------------------------------------------- */

struct loan_with_letters {
    struct loan_data_for_letters loan;
    json_t                      *letters; /* the loan's existing letters */
};

static void loan_with_letters_fini(struct loan_with_letters *x)
{
    json_decref(x->letters);
    letter_loan_data_fini(&x->loan);
}

static enum gz_err read_loan_and_its_letters(const struct debtor_letter_action_context *d,
                                             const char *handle, struct loan_with_letters *out)
{
    int64_t id = 0;
    TRY(search_matter(d->l->db, bytes_str(handle), &id));
    TRY(loan_check_user_access_and_audit(d->l->bank, d->l->db, d->permit, id));
    TRY(letter_loan_data_load(d->l, handle, date_in_beijing(d->now), &out->loan));
    return letters_of_loan(d->l, out->loan.facts.matter_id, &out->letters);
}

/* Returns the letter's addressee, or NULL if he is no longer a party. */
static const json_t *find_letter_addressee(const struct loan_with_letters *x, const json_t *letter)
{
    const json_t *parties = x->loan.parties;
    return json_array_get(
        parties, defendant_find_index(&x->loan.facts, parties, json_member_str(letter, "party")));
}

/* Returns the loan's newest letter that is in `state` and has the same kind and addressee as the
 * requested letter `o`, or NULL. */
static const json_t *find_letter_in_state(const struct loan_with_letters      *x,
                                          const struct letter_compose_request *o,
                                          enum letter_delivery_status          state)
{
    for (size_t i = json_array_size(x->letters); i-- > 0;) {
        const json_t *letter = json_array_get(x->letters, i);
        if (debtor_letter_kind_of_json(letter) == o->kind &&
            find_letter_addressee(x, letter) == o->party &&
            letter_delivery_of(&x->loan.facts, letter).state == state)
            return letter;
    }
    return NULL;
}

/* Returns the party's recorded address, or else the one that staff gave for an earlier letter. */
static const char *known_address_for_party(const struct loan_with_letters *x, const json_t *party)
{
    const char *address = letter_party_address(party);
    for (size_t i = json_array_size(x->letters); address[0] == 0 && i-- > 0;)
        if (find_letter_addressee(x, json_array_get(x->letters, i)) == party)
            address = json_member_str(json_array_get(x->letters, i), "address");
    return address;
}

/* Returns the notice of acceleration that was delivered today, or NULL. The debt calculation counts
 * such a notice only from the next day. */
static const json_t *find_acceleration_letter_of_today(const struct loan_with_letters      *x,
                                                       const struct letter_compose_request *o)
{
    const json_t *call =
        o->kind == NOTICE_ACCELERATION ? find_letter_in_state(x, o, LETTER_ARRIVED) : NULL;
    if (call == NULL) return NULL;
    const struct date since = letter_delivery_of(&x->loan.facts, call).since;
    return date_to_days(since) == date_to_days(x->loan.today) ? call : NULL;
}

static enum gz_err store_new_letter(const struct debtor_letter_action_context *d,
                                    const struct loan_with_letters            *x,
                                    struct letter_compose_request request, const json_t *dropped,
                                    json_t **out)
{
    DEFER(json_unref) json_t *letter = NULL;
    char                      number[NUMBER_SIZE];
    request.number = random_letter_number(x->loan.today, number);
    TRY(letter_compose(&x->loan, &request, &letter));
    TRY(stored_letter_replace(d, x->loan.facts.matter_id, dropped, letter));
    *out = json_incref(letter);
    return GZ_OK;
}

/* --- writing new letters ---------------------------------------------------------------------- */

static bool is_requested_addressee(const struct debtor_letters_request *request,
                                   const json_t                        *party)
{
    const char *role = request->kind == NOTICE_GUARANTOR ? "guarantor" : "borrower";
    return strcmp(json_member_str(party, "role"), role) == 0 &&
           (request->addressee[0] == 0 ||
            strcmp(request->addressee, defendant_id_number_or_name(party)) == 0 ||
            defendant_matches_name(party, bytes_str(request->addressee)) ||
            strcmp(request->addressee, json_member_str(party, "credit_code")) == 0);
}

static enum gz_err draft_letter_to_party(const struct debtor_letter_action_context *d,
                                         const struct loan_with_letters            *x,
                                         const struct letter_compose_request       *request,
                                         json_t                                    *written)
{
    DEFER(json_unref) json_t *made = NULL;
    const json_t *letter = find_letter_in_state(x, request, LETTER_WRITTEN), *dropped = NULL;
    if (letter != NULL && repayment_plan_changed_since_letter(letter, x->loan.history)) {
        dropped = letter;
        letter = NULL;
    }
    if (letter == NULL) letter = find_letter_in_state(x, request, LETTER_SENT);
    if (letter == NULL) letter = find_acceleration_letter_of_today(x, request);
    if (letter == NULL) TRY(store_new_letter(d, x, *request, dropped, &made));
    if (letter == NULL) letter = made;
    json_t *row = json_pack("{s:s, s:s, s:s, s:b}", "number", json_member_str(letter, "number"),
                            "loan", json_member_str(letter, "loan"), "to",
                            json_member_str(letter, "to"), "is_new", made != NULL);
    return json_append(written, row);
}

static enum gz_err add_skipped_loan_to_response(const struct loan_with_letters *x,
                                                const char *handle, const char *why,
                                                json_t *response)
{
    const struct loan_facts *f = &x->loan.facts;
    const struct bytes name = loan_field_value(f, loan_contract_or_ledger(f), "borrower.name");
    /* Mark the skipped loan as refused in the audit log, unless the loan could not even be read. */
    if (x->letters != NULL) audit_note_mark_last_object_refused(err_name(GZ_CONFLICT));
    const bool needs_reason = x->letters != NULL && letter_needs_justification_from_staff(&x->loan);
    json_t    *row = JSON_OBJECT_OF(PUT("loan", handle), PUT("borrower", name), PUT("why", why),
                                    PUT_IF(needs_reason, "needs_reason", needs_reason));
    return json_append(json_object_get(response, "skipped"), row);
}

static enum gz_err draft_letters_for_loan(const struct debtor_letter_action_context *d,
                                          const struct debtor_letters_request       *request,
                                          const char *loan_handle, json_t *response)
{
    DEFER(loan_with_letters_fini) struct loan_with_letters x = {0};
    json_t      *written = json_object_get(response, "letters");
    const size_t before = json_array_size(written);
    TURN_TAKE(letter_lock);
    const enum gz_err e = read_loan_and_its_letters(d, loan_handle, &x);
    if (e == GZ_MISSING || e == GZ_ERASED)
        return add_skipped_loan_to_response(&x, loan_handle, "贷款不存在，或属于其他支行",
                                            response);
    TRY(e);
    if (request->reason != NULL) x.loan.reason = request->reason;
    const char *obstacle = why_no_letter_is_allowed_for_loan(&x.loan, request->kind);
    if (obstacle != NULL) return add_skipped_loan_to_response(&x, loan_handle, obstacle, response);
    JSON_EACH(party, x.loan.parties) {
        const struct letter_compose_request order = {request->kind, party, NULL,
                                                     known_address_for_party(&x, party)};
        if (!is_requested_addressee(request, party)) continue;
        const char *own = why_party_gets_no_letter(&x.loan, party);
        if (own == NULL) TRY(draft_letter_to_party(d, &x, &order, written));
        else obstacle = own;
    }
    if (json_array_size(written) > before) return GZ_OK;
    if (obstacle != NULL) return add_skipped_loan_to_response(&x, loan_handle, obstacle, response);
    return add_skipped_loan_to_response(&x, loan_handle,
                                        request->addressee[0] != 0
                                            ? "该笔贷款无此收件人"
                                            : "无保证人记录：有保证人的，请先补录当事人",
                                        response);
}

static bool is_single_line_within_length(struct bytes text, size_t min_length, size_t max_length)
{
    size_t signs = 0, all = 0;
    for (size_t at = 0; at < text.n; all++) {
        const uint32_t rune = text_next_rune(text, &at);
        if (text_is_hidden_rune(rune)) return false;
        signs += rune != ' ' && rune != U'　';
    }
    return signs >= min_length && all <= max_length;
}

static bool is_list_of_texts(const json_t *list, size_t max)
{
    JSON_EACH(item, list)
        if (json_string_length(item) == 0) return false;
    return json_array_size(list) > 0 && json_array_size(list) <= max;
}

enum gz_err debtor_letters_draft(const struct debtor_letter_action_context *d,
                                 const struct debtor_letters_request *request, json_t **out,
                                 struct buf *why)
{
    DEFER(json_unref) json_t *answer = json_pack("{s:[], s:[]}", "letters", "skipped");
    if (!is_list_of_texts(request->loans, LETTER_LOANS_MAX))
        return refusef(why, GZ_MALFORMED, "每次可为 1 至 %d 笔贷款起草通知：超出的请分次办理",
                       LETTER_LOANS_MAX);
    const struct bytes reason = bytes_str(request->reason == NULL ? "" : request->reason);
    if (reason.n > 0 && !is_single_line_within_length(reason, REASON_MIN, LETTER_REASON_MAX))
        return refusef(why, GZ_MALFORMED, "“理由”不换行，%d 至 %d 个字", REASON_MIN,
                       LETTER_REASON_MAX);
    JSON_EACH(loan, request->loans)
        TRY(draft_letters_for_loan(d, request, json_string_value(loan), answer));
    *out = json_incref(answer);
    return GZ_OK;
}

/* --- printing letters ------------------------------------------------------------------------- */

/* Appends the letter's addressee to `names` if the letter is unsent and may demand an amount that
 * is no longer owed. */
static enum gz_err list_addressee_if_unsent_letter_outdated(
    const struct debtor_letter_action_context *d, const json_t *letter, struct buf *names,
    struct buf *why)
{
    DEFER(letter_with_delivery_fini) struct letter_with_delivery o = {0};
    DEFER(loan_history_free) struct loan_history                *history = NULL;
    TRY(stored_letter_read_with_delivery(d, json_member_bytes(letter, "number"), &o, why));
    if (o.delivery.state != LETTER_WRITTEN) return GZ_OK;
    TRY(loan_history_build_from_records(d->l, &o.facts, date_in_beijing(d->now), &history));
    if (!letter_is_outdated(&o.facts, history, letter)) return GZ_OK;
    return buf_add_all(names, names->n > 0 ? "、" : "", json_member_str(letter, "to"));
}

enum gz_err debtor_letters_print(const struct debtor_letter_action_context *d,
                                 const json_t *numbers, struct buf *out, struct buf *why)
{
    DEFER(json_unref) json_t        *letters = json_array();
    DEFER(wiped_buf_fini) struct buf overtaken = {0};
    if (!is_list_of_texts(numbers, LETTERS_PRINT_MAX))
        return refusef(why, GZ_MALFORMED, "每次可打印 1 至 %d 份通知：超出的请分次打印",
                       LETTERS_PRINT_MAX);
    JSON_EACH(number, numbers) {
        json_t *letter = NULL;
        TRY(stored_letter_read(d, bytes_str(json_string_value(number)), &letter, why));
        TRY(json_append(letters, letter));
        TRY(list_addressee_if_unsent_letter_outdated(d, letter, &overtaken, why));
    }
    if (overtaken.n > 0) {
        TRY(buf_add_str(why, "起草后有新的还款、更正或状态变化，请先重新起草，或取消寄送："));
        TRY(buf_add(why, buf_bytes(&overtaken)));
        return GZ_CONFLICT;
    }
    TRY(letters_pdf(d->l->fonts, letters, out));
    DB_BEGIN(d->l->db);
    JSON_EACH(item, letters) TRY(letter_write_audit_entry(d, "notice_printed", item));
    return db_commit(d->l->db);
}

/* --- rewriting and discarding letters --------------------------------------------------------- */

static const char *why_letter_cannot_be_rewritten(const struct loan_with_letters      *x,
                                                  const struct letter_compose_request *request,
                                                  enum letter_delivery_status          state)
{
    if (state == LETTER_ARRIVED) return "本通知已送达，无需重寄";
    if (request->party == NULL) return "收件人已不是该笔贷款的当事人：请重新起草通知";
    if (state != LETTER_WRITTEN && find_letter_in_state(x, request, LETTER_WRITTEN) != NULL)
        return "致该收件人的另一份通知已起草，见“待寄出”";
    const char *obstacle = why_no_letter_is_allowed_for_loan(&x->loan, request->kind);
    return obstacle != NULL ? obstacle : why_party_gets_no_letter(&x->loan, request->party);
}

enum gz_err debtor_letter_redraft(const struct debtor_letter_action_context *d, struct bytes number,
                                  const char *address, json_t **out, struct buf *why)
{
    DEFER(loan_with_letters_fini) struct loan_with_letters x = {0};
    DEFER(json_unref) json_t                              *old = NULL;
    TURN_TAKE(letter_lock);
    TRY(stored_letter_read(d, number, &old, why));
    if (address != NULL &&
        !is_single_line_within_length(bytes_str(address), ADDRESS_MIN, LETTER_ADDRESS_MAX))
        return refusef(why, GZ_MALFORMED, "“地址”须填写完整，不换行，%d 至 %d 个字", ADDRESS_MIN,
                       LETTER_ADDRESS_MAX);
    TRY(read_loan_and_its_letters(d, json_member_str(old, "loan"), &x));
    if (!repayment_plan_changed_since_letter(old, x.loan.history))
        x.loan.reason = json_member_str(old, "reason");
    const enum letter_delivery_status state = letter_delivery_of(&x.loan.facts, old).state;
    struct letter_compose_request     order = {debtor_letter_kind_of_json(old),
                                               find_letter_addressee(&x, old), NULL, address};
    const char                       *obstacle = why_letter_cannot_be_rewritten(&x, &order, state);
    if (obstacle != NULL) return refuse(why, GZ_CONFLICT, obstacle);
    if (address == NULL) order.address = json_member_str(old, "address");
    if (order.address[0] == 0) order.address = known_address_for_party(&x, order.party);
    return store_new_letter(d, &x, order, state == LETTER_SENT ? NULL : old, out);
}

enum gz_err debtor_letter_discard(const struct debtor_letter_action_context *d, struct bytes number,
                                  struct buf *why)
{
    DEFER(letter_with_delivery_fini) struct letter_with_delivery o = {0};
    TURN_TAKE(letter_lock);
    TRY(stored_letter_read_with_delivery(d, number, &o, why));
    if (o.delivery.state == LETTER_SENT || o.delivery.state == LETTER_ARRIVED)
        return refuse(why, GZ_CONFLICT, "本通知已寄出：请登记送达或未送达");
    return stored_letter_replace(d, o.facts.matter_id, o.letter, NULL);
}
