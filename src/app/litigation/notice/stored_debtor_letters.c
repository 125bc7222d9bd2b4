#include "app/litigation/notice/stored_debtor_letters.h"

#include "app/litigation/notice/compose_debtor_letter.h"
#include "app/loan/loan_access_scope.h"
#include "app/record/loan_text_encryption.h"
#include "base/beijing.h"
#include "base/wiped_buf.h"
#include "host/host.h"
#include "host/json_ref.h"
#include "host/json_text.h"
#include "host/json_type_conversions.h"
#include "store/evidence/audit.h"
#include "store/evidence/matter.h"

pthread_mutex_t letter_lock = PTHREAD_MUTEX_INITIALIZER;

/* --- reading stored letters ------------------------------------------------------------------- */

struct letter_decrypt_context {
    const struct litigation_context *l;
    json_t                          *letters;
};

/* Decrypts a letter into the list. Skips a letter whose loan was destroyed, and a damaged one,
 * which must not hide the others from the page. */
static enum gz_err decrypt_letter(void *ctx, const struct stored_debtor_notice_letter *n)
{
    const struct letter_decrypt_context *x = ctx;
    DEFER(wiped_buf_fini) struct buf     text = {0};
    struct matter                        loan;
    const enum gz_err                    e =
        loan_text_decrypt(x->l->bank, x->l->db, n->matter_id, n->number, n->encrypted_text, &text);
    if (e == GZ_CORRUPT)
        log_line(LOG_WARNING, "notices", "a letter does not open matter=%lld",
                 (long long)n->matter_id);
    if (e != GZ_OK) return e == GZ_ERASED || e == GZ_CORRUPT ? GZ_OK : e;
    TRY(matter_get_id(x->l->db, n->loan_id, &loan));
    DEFER(json_unref) json_t *letter = json_parse(buf_bytes(&text));
    if (letter == NULL) return GZ_CORRUPT;
    json_t *state_fields = json_pack(
        "{s:s, s:I, s:i, s:o, s:I, s:I}", "loan", loan.handle, "loan_id", (json_int_t)n->loan_id,
        "state", (int)n->state, "since", json_of_date(date_of_days(n->state_since_day)), "seen",
        (json_int_t)n->state_records_n, "records_now", (json_int_t)n->records_n);
    if (json_object_update_new(letter, state_fields) != 0) return GZ_MEMORY;
    return json_array_append(x->letters, letter) == 0 ? GZ_OK : GZ_MEMORY;
}

static enum gz_err decrypt_letter_by_number(const struct litigation_context *l, struct bytes number,
                                            json_t *list)
{
    DEFER(key_gate_leave) struct key_gate *gate = key_gate_enter(l->bank->gate);
    return notice_letter_visit_by_number(l->db, number, decrypt_letter,
                                         &(struct letter_decrypt_context){l, list});
}

enum gz_err stored_letter_read(const struct debtor_letter_action_context *d, struct bytes number,
                               json_t **out, struct buf *why)
{
    DEFER(json_unref) json_t *found = json_array();
    if (number.n > 0) TRY(decrypt_letter_by_number(d->l, number, found));
    json_t           *letter = json_array_get(found, 0);
    const enum gz_err e =
        letter == NULL ? GZ_MISSING
                       : loan_check_user_access_and_audit(d->l->bank, d->l->db, d->permit,
                                                          json_member_int(letter, "loan_id"));
    if (e == GZ_MISSING)
        TRY(buf_add_str(why, "通知不存在：已重新起草或取消寄送，或属于其他支行。请刷新页面"));
    TRY(e);
    *out = json_incref(letter);
    return GZ_OK;
}

static enum gz_err read_loan_of_letter(const struct litigation_context *l, const json_t *letter,
                                       struct loan_facts *out)
{
    return loan_facts_read_without_size_limit(l->bank, l->db, json_member_bytes(letter, "loan"),
                                              out);
}

void letter_with_delivery_fini(struct letter_with_delivery *o)
{
    json_decref(o->letter);
    loan_facts_fini(&o->facts);
    *o = (struct letter_with_delivery){0};
}

enum gz_err stored_letter_read_with_delivery(const struct debtor_letter_action_context *d,
                                             struct bytes number, struct letter_with_delivery *out,
                                             struct buf *why)
{
    DEFER(letter_with_delivery_fini) struct letter_with_delivery o = {0};
    TRY(stored_letter_read(d, number, &o.letter, why));
    TRY(read_loan_of_letter(d->l, o.letter, &o.facts));
    o.delivery = letter_delivery_of(&o.facts, o.letter);
    *out = o;
    o = (struct letter_with_delivery){0};
    return GZ_OK;
}

enum gz_err letters_of_loan(const struct litigation_context *l, int64_t loan_id, json_t **out)
{
    DEFER(json_unref) json_t              *letters = json_array();
    DEFER(key_gate_leave) struct key_gate *gate = key_gate_enter(l->bank->gate);
    TRY(notice_letter_list_of_loan(l->db, loan_id, decrypt_letter,
                                   &(struct letter_decrypt_context){l, letters}));
    *out = json_incref(letters);
    return GZ_OK;
}

/* --- listing letters for staff ---------------------------------------------------------------- */

/* Recalculates and stores the state of a letter whose loan has new records. If the loan cannot be
 * read, the letter keeps its state, so that the list still works. */
static enum gz_err refresh_letter_state(const struct litigation_context *l, json_t *letter)
{
    DEFER(loan_facts_fini) struct loan_facts f = {0};
    if (read_loan_of_letter(l, letter, &f) != GZ_OK) return GZ_OK;
    const struct letter_delivery             c = letter_delivery_of(&f, letter);
    const struct stored_debtor_notice_letter n = {.number = json_member_bytes(letter, "number"),
                                                  .state = c.state,
                                                  .state_since_day = date_to_days(c.since),
                                                  .state_records_n =
                                                      json_member_int(letter, "records_now")};
    json_object_set_new(letter, "state", json_integer(c.state));
    json_object_set_new(letter, "since", json_of_date(c.since));
    DB_BEGIN(l->db);
    TRY(notice_letter_set_delivery_state(l->db, &n));
    return db_commit(l->db);
}

static enum gz_err decrypt_listed_letters(const struct litigation_context *l, struct date today,
                                          json_t *list)
{
    DEFER(key_gate_leave) struct key_gate *gate = key_gate_enter(l->bank->gate);
    return notice_letter_list_pending_or_recent(l->db, date_to_days(today) - ARRIVED_LETTER_DAYS,
                                                decrypt_letter,
                                                &(struct letter_decrypt_context){l, list});
}

enum gz_err stored_letters_list_recent(const struct litigation_context *l,
                                       const struct permission_request *who, struct date today,
                                       json_t **out)
{
    DEFER(json_unref) json_t *all = json_array(), *visible = json_array();
    TRY(decrypt_listed_letters(l, today, all));
    JSON_EACH(letter, all) {
        const enum gz_err e =
            loan_check_user_access(l->bank, l->db, who, json_member_int(letter, "loan_id"));
        if (e == GZ_MISSING) continue;
        TRY(e);
        if (json_member_int(letter, "seen") != json_member_int(letter, "records_now"))
            TRY(refresh_letter_state(l, letter));
        if (json_array_append(visible, letter) != 0) return GZ_MEMORY;
    }
    *out = json_incref(visible);
    return GZ_OK;
}

/* --- storing and auditing letters ------------------------------------------------------------- */

enum gz_err letter_write_audit_entry(const struct debtor_letter_action_context *d,
                                     const char *audit_action, const json_t *letter)
{
    const struct audit a = {.at_ms = time_to_ms(d->now),
                            .action = bytes_str(audit_action),
                            .matter = json_member_bytes(letter, "loan"),
                            .who = bytes_str(d->who->name),
                            .detail = json_member_bytes(letter, "number")};
    return audit_add(d->l->db, &a);
}

static enum gz_err add_stored_letter(const struct debtor_letter_action_context *d, int64_t loan_id,
                                     const json_t *letter)
{
    DEFER(wiped_buf_fini) struct buf   text = {0}, sealed = {0};
    struct stored_debtor_notice_letter n = {.matter_id = loan_id,
                                            .number = json_member_bytes(letter, "number"),
                                            .state = LETTER_WRITTEN,
                                            .state_since_day =
                                                date_to_days(letter_written_date(letter)),
                                            .state_records_n = json_member_int(letter, "records")};
    TRY(json_add_text(letter, &text));
    TRY(loan_text_encrypt(d->l->bank, d->l->db, loan_id, n.number, buf_bytes(&text), &sealed));
    n.encrypted_text = buf_bytes(&sealed);
    TRY(notice_letter_add(d->l->db, &n));
    return letter_write_audit_entry(d, "notice_written", letter);
}

static enum gz_err drop_stored_letter(const struct debtor_letter_action_context *d,
                                      const json_t                              *letter)
{
    const struct stored_debtor_notice_letter n = {.number = json_member_bytes(letter, "number"),
                                                  .state = LETTER_DROPPED,
                                                  .state_since_day =
                                                      date_to_days(date_in_beijing(d->now))};
    TRY(notice_letter_set_delivery_state(d->l->db, &n));
    return letter_write_audit_entry(d, "notice_dropped", letter);
}

enum gz_err stored_letter_replace(const struct debtor_letter_action_context *d, int64_t loan_id,
                                  const json_t *dropped, const json_t *replacement)
{
    DEFER(key_gate_leave) struct key_gate *gate = key_gate_enter(d->l->bank->gate);
    DB_BEGIN(d->l->db);
    if (dropped != NULL) TRY(drop_stored_letter(d, dropped));
    if (replacement != NULL) TRY(add_stored_letter(d, loan_id, replacement));
    return db_commit(d->l->db);
}
