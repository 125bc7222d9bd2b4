#include "app/litigation/filing/filings_known_only_to_court.h"

#include <stdio.h>
#include <string.h>
#include <time.h>

#include "app/error_advice_texts.h"
#include "app/litigation/filing/recover_filing_from_court.h"
#include "app/loan/loan_facts_from_records.h"
#include "app/record/lookup_hash.h"
#include "app/record/notice_lost_time.h"
#include "base/refusal.h"
#include "base/text.h"
#include "host/alarm.h"
#include "host/host.h"
#include "host/json_ref.h"
#include "host/json_text.h"
#include "host/json_type_conversions.h"
#include "store/evidence/audit.h"
#include "store/evidence/matter.h"
#include "store/evidence/search.h"
#include "store/litigation/files_attached_to_filing.h"

enum { LOANS_MAX = 32, ROUNDS_MAX = 8, KNOWN_POLL_MS = 50 };

/* --- waiting for the court's list of filings after a database restore ------------------------- */

static enum gz_err is_court_filing_list_synced(const struct litigation_context *l, bool *out)
{
    struct period_lost_in_db_restore lost = {0};
    const enum gz_err                noticed = lost_time_notice(l->bank, l->db);
    *out = false;
    if (noticed == GZ_BUSY) return GZ_OK;
    TRY(noticed);
    const enum gz_err e = period_lost_in_db_restore_get_newest(l->db, &lost);
    *out = e == GZ_MISSING || (e == GZ_OK && lost.filings_reread_ms != 0);
    return e == GZ_MISSING ? GZ_OK : e;
}

enum gz_err wait_for_court_filing_list_sync(const struct litigation_context *l, struct buf *why)
{
    const int64_t until_ms = clock_monotonic_ms() + KNOWN_WAIT_MS;
    bool          is_known = !l->has_court;
    while (!is_known) {
        TRY(is_court_filing_list_synced(l, &is_known));
        if (is_known) return GZ_OK;
        if (clock_monotonic_ms() > until_ms)
            return refuse(why, GZ_BUSY, "正在向法院核对本行已提交的诉讼，以免重复起诉：请稍后重试");
        litigation_sleep_with_lock_released(l, KNOWN_POLL_MS);
    }
    return GZ_OK;
}

/* --- storing filings that the court lists but the bank does not know -------------------------- */

static enum gz_err store_court_only_filing_with_status(struct db *db, const json_t *status,
                                                       struct filing_known_only_to_court *filing)
{
    filing->status_json.n = 0;
    TRY(json_add_text(status, &filing->status_json));
    return filing_known_only_to_court_put(db, filing);
}

enum gz_err store_filing_known_only_to_court(struct db *db, const json_t *court_status)
{
    DEFER(filing_known_only_to_court_fini) struct filing_known_only_to_court f = {0};
    const char *reference = json_member_str(court_status, "reference");
    if (reference[0] == 0 || strlen(reference) > FILING_REFERENCE_MAX) return GZ_OK;
    DB_BEGIN(db);
    const enum gz_err e = filing_known_only_to_court_get(db, bytes_str(reference), &f);
    if (e != GZ_OK && e != GZ_MISSING) return e;
    if (e == GZ_MISSING) {
        f = (struct filing_known_only_to_court){.state = FOUND_UNREAD,
                                                .found_ms = time_to_ms(clock_now())};
        (void)snprintf(f.reference, sizeof f.reference, "%s", reference);
        alarm_raise(ALARM_FILING_FOREIGN, "", "filing",
                    "the court has a filing in our name that we do not know reference=%s",
                    reference);
    }
    TRY(store_court_only_filing_with_status(db, court_status, &f));
    return db_commit(db);
}

/* --- finding the loan for a filing that only the court knows ---------------------------------- */

/* A search for the loan of a filing that the court lists but the bank does not know. It finds the
 * loans whose records contain a file that the filing cites as evidence. */
struct loans_holding_cited_evidence {
    size_t  n;
    int64_t loan_ids[LOANS_MAX];
    /* True if the filing cites a file that, as far as the bank knows, it never sent to a court. */
    bool    cites_never_filed_file;
};

static enum gz_err collect_loan_id_of_evidence_record(void *ctx, const struct record *r)
{
    struct loans_holding_cited_evidence *x = ctx;
    for (size_t i = 0; i < x->n; i++)
        if (x->loan_ids[i] == r->matter_id) return GZ_OK;
    if (x->n < LOANS_MAX) x->loan_ids[x->n++] = r->matter_id;
    return GZ_OK;
}

static enum gz_err find_loans_by_evidence_files(const struct filing_sender          *s,
                                                const json_t                        *filing_data,
                                                struct loans_holding_cited_evidence *x)
{
    JSON_EACH(item, json_object_get(filing_data, "evidence")) {
        const char  *digest = json_member_str(item, "sm3");
        const size_t before = x->n;
        struct hash  sm3;
        uint8_t      keyed[HASH_SIZE];
        bool         is_sent = false;
        if (text_from_hex(bytes_str(digest), sm3.b, HASH_SIZE) != GZ_OK) continue;
        lookup_hash_file(s->bank, sm3, keyed);
        TRY(search_by_file(s->db, keyed, 0, collect_loan_id_of_evidence_record, x));
        if (x->n == before) continue;
        TRY(filing_file_was_ever_uploaded(s->db, sm3, &is_sent));
        x->cites_never_filed_file |= !is_sent;
    }
    return GZ_OK;
}

/* Sets *is_match if the filing names this loan's contract number. A matching evidence file alone
 * does not identify the loan, because the same file, such as an identity card, can belong to
 * several loans of one customer. */
static enum gz_err does_filing_cite_loan_contract_no(const struct filing_sender *s,
                                                     int64_t matter_id, const json_t *filing_data,
                                                     bool *is_match)
{
    DEFER(loan_facts_fini) struct loan_facts f = {0};
    const char                              *why = "";
    const char   *no = json_member_str(json_object_get(filing_data, "elements"), "contract_number");
    struct matter m;
    TRY(matter_get_id(s->db, matter_id, &m));
    const enum gz_err e = loan_facts_read(s->bank, s->db, false, bytes_str(m.handle), &f, &why);
    if (e == GZ_ERASED || e == GZ_MISSING || e == GZ_CORRUPT || e == GZ_LIMIT) return GZ_OK;
    TRY(e);
    const struct bytes own =
        loan_field_value(&f, loan_newest_record_of_kind(&f, "loan.contract", 0), "contract_no");
    *is_match = own.n > 0 && bytes_eq(own, bytes_str(no));
    return GZ_OK;
}

/* Finds the loan of a filing that the court lists but the bank does not know, and stores its ID (or
 * 0) in l->filing_row.matter_id. Sets *is_from_bank if the bank evidently sent the filing: the
 * filing cites a file that only the bank had, or dates from a period lost in a database restore. */
static enum gz_err find_loan_of_filing(const struct filing_sender    *s,
                                       struct filing_being_recovered *l, bool *is_from_bank)
{
    DEFER(filing_fini) struct filing    about = {0};
    struct loans_holding_cited_evidence x = {0};
    const json_t                       *filing_data = l->package.filing;
    const char                         *named = json_member_str(filing_data, "about");
    TRY(is_time_in_period_lost_in_db_restore(s->db, l->filing_row.context.sent_s * 1000,
                                             FILING_FENCE_S * 1000, is_from_bank));
    TRY(find_loans_by_evidence_files(s, filing_data, &x));
    *is_from_bank |= x.cites_never_filed_file;
    if (named[0] != 0) {
        const enum gz_err e = filing_get(s->db, bytes_str(named), &about);
        l->filing_row.matter_id = about.matter_id;
        l->filing_row.suit_id = about.suit_id;
        return e == GZ_MISSING ? GZ_OK : e;
    }
    for (size_t i = 0; i < x.n && l->filing_row.matter_id == 0; i++) {
        bool is_it = false;
        TRY(does_filing_cite_loan_contract_no(s, x.loan_ids[i], filing_data, &is_it));
        if (is_it) l->filing_row.matter_id = x.loan_ids[i];
    }
    return GZ_OK;
}

/* --- a reviewer's decisions about filings that only the court knows --------------------------- */

static enum gz_err audit_decision_on_court_only_filing(struct db *db, const struct account *by,
                                                       const char *action, int64_t loan_id,
                                                       const char *reference)
{
    struct matter m = {0};
    if (loan_id != 0) TRY(matter_get_id(db, loan_id, &m));
    const struct audit a = {.at_ms = time_to_ms(clock_now()),
                            .action = bytes_str(action),
                            .matter = bytes_str(m.handle),
                            .who = bytes_str(by->name),
                            .detail = bytes_str(reference)};
    return audit_add(db, &a);
}

/* Loads a filing that the court lists but the bank does not know, if it still awaits a decision.
 * GZ_MISSING: there is none. */
static enum gz_err get_filing_awaiting_review(struct db *db, struct bytes reference,
                                              struct filing_known_only_to_court *f, struct buf *why)
{
    enum gz_err e = filing_known_only_to_court_get(db, reference, f);
    if (e == GZ_OK && !filing_known_only_to_court_needs_staff(f->state)) e = GZ_MISSING;
    if (e == GZ_MISSING) (void)buf_add_str(why, advice_text_for_web(ADVICE_NO_FOUND_FILING));
    return e;
}

enum gz_err dismiss_filing_known_only_to_court(struct db *db, const struct account *by,
                                               struct bytes reference, struct buf *why)
{
    DEFER(filing_known_only_to_court_fini) struct filing_known_only_to_court f = {0};
    if (!account_role_allows(by, ACT_RESTORE_SETTLE))
        return refuse(why, GZ_DENIED, permission_refusal(ACT_RESTORE_SETTLE));
    DB_BEGIN(db);
    TRY(get_filing_awaiting_review(db, reference, &f, why));
    f.state = FOUND_NOTED;
    TRY(filing_known_only_to_court_put(db, &f));
    TRY(audit_decision_on_court_only_filing(db, by, "found_filing_noted", 0, f.reference));
    return db_commit(db);
}

/* Checks that a filing which only the court knows starts a suit, because only such a filing can be
 * assigned to a loan. A supplement or motion is restored together with its suit. If it were
 * assigned separately, it would wrongly become a new suit. */
static enum gz_err check_filing_is_suit(struct db *db, struct bytes reference, struct buf *why)
{
    DEFER(filing_known_only_to_court_fini) struct filing_known_only_to_court f = {0};
    TRY(get_filing_awaiting_review(db, reference, &f, why));
    DEFER(json_unref) json_t *status = json_parse(buf_bytes(&f.status_json));
    if (strcmp(json_member_str(status, "kind"), "first_instance") == 0) return GZ_OK;
    return refuse(why, GZ_CONFLICT, "该申请属于另一案件：请先指定该案件的贷款，本申请随后自动接管");
}

enum gz_err assign_court_only_filing_to_loan(const struct litigation_context *l,
                                             const struct account *by, struct bytes reference,
                                             struct bytes contract_no, struct buf *why)
{
    DEFER(filing_known_only_to_court_fini) struct filing_known_only_to_court f = {0};
    DEFER(loan_facts_fini) struct loan_facts                                 loan = {0};
    const char                                                              *sentence = "";
    TRY(check_filing_is_suit(l->db, reference, why));
    const enum gz_err e = loan_facts_read(l->bank, l->db, true, contract_no, &loan, &sentence);
    if (e != GZ_OK) (void)buf_add_str(why, sentence);
    TRY(e);
    DB_BEGIN(l->db);
    TRY(get_filing_awaiting_review(l->db, reference, &f, why));
    f.matter_id = loan.matter_id;
    f.next_check_ms = 0;
    TRY(filing_known_only_to_court_put(l->db, &f));
    TRY(audit_decision_on_court_only_filing(l->db, by, "found_filing_assigned", f.matter_id,
                                            f.reference));
    return db_commit(l->db);
}

/* --- automatically recovering filings that only the court knows ------------------------------- */

enum state_of_filing_known_only_to_court state_after_waiting_for_filing_content(
    enum state_of_filing_known_only_to_court state, int64_t waited_ms)
{
    return state == FOUND_UNREAD && waited_ms > UNREAD_MS_MAX ? FOUND_WITHHELD : state;
}

static enum gz_err set_state_of_court_only_filing(struct db *db, const char *reference,
                                                  enum state_of_filing_known_only_to_court state)
{
    DEFER(filing_known_only_to_court_fini) struct filing_known_only_to_court f = {0};
    DB_BEGIN(db);
    TRY(filing_known_only_to_court_get(db, bytes_str(reference), &f));
    state = state_after_waiting_for_filing_content(state, time_to_ms(clock_now()) - f.found_ms);
    if (state != f.state && filing_known_only_to_court_needs_staff(state))
        alarm_raise(ALARM_FILING_FOREIGN, "", "filing", "a person is needed reference=%s found=%s",
                    reference, filing_known_only_to_court_state_name(state));
    f.state = state;
    f.next_check_ms =
        time_to_ms(clock_now()) + (state == FOUND_UNREAD ? UNREAD_AGAIN_MS : FOUND_AGAIN_MS);
    TRY(filing_known_only_to_court_put(db, &f));
    return db_commit(db);
}

/* Tries to recover a filing that the court lists but the bank does not know. *out receives the
 * filing's new state. The caller must store that state, unless it is FOUND_TAKEN (recovered), which
 * is stored here. */
static enum gz_err try_restore_filing_from_court(struct filing_sender                     *s,
                                                 const struct filing_known_only_to_court  *found,
                                                 enum state_of_filing_known_only_to_court *out)
{
    DEFER(filing_being_recovered_fini) struct filing_being_recovered l = {0};

    const char *why = "";
    bool        is_from_bank = false;
    enum gz_err e = lost_filing_download_and_verify(s, buf_bytes(&found->status_json), &l, &why);
    *out = found->state;
    if (e == GZ_MISSING) return GZ_OK;
    if (e == GZ_MISMATCH) {
        alarm_raise(ALARM_FILING_FOREIGN, "", "filing", "not taken over: %s reference=%s", why,
                    found->reference);
        *out = FOUND_FOREIGN;
        return GZ_OK;
    }
    TRY(e);
    TRY(find_loan_of_filing(s, &l, &is_from_bank));
    if (found->matter_id != 0) { /* A person has assigned the loan, which overrides the search. */
        l.filing_row.matter_id = found->matter_id;
        is_from_bank = true;
    }
    *out = !is_from_bank                 ? FOUND_FOREIGN
           : l.filing_row.matter_id == 0 ? FOUND_HOMELESS
                                         : FOUND_TAKEN;
    if (*out != FOUND_TAKEN) return GZ_OK;
    e = lost_filing_recover(s, &l);
    if (e == GZ_CONFLICT) *out = FOUND_CLASHING;
    return e == GZ_CONFLICT ? GZ_OK : e;
}

/* Tries to restore each filing that the court lists but the bank does not know, if its next attempt
 * is due. *recovered_count counts the restored ones. */
static enum gz_err restore_court_only_filings_due_for_retry(struct filing_sender *s,
                                                            size_t               *recovered_count)
{
    *recovered_count = 0;
    while (!s->client.is_stopping && !filing_sender_is_paused(s)) {
        DEFER(filing_known_only_to_court_fini) struct filing_known_only_to_court f = {0};
        enum state_of_filing_known_only_to_court state = FOUND_UNREAD;
        enum gz_err                              e =
            filing_known_only_to_court_next_to_check(s->db, time_to_ms(clock_now()), &f);
        if (e == GZ_MISSING) return GZ_OK;
        TRY(e);
        e = try_restore_filing_from_court(s, &f, &state);
        if (e == GZ_MEMORY || e == GZ_IO) return e;
        /* A filing that cannot be recovered must not block the recovery of the others. If the court
         * does not answer at all, the sender pauses, which ends the loop. */
        if (e != GZ_OK && e != GZ_BUSY)
            alarm_pulse(ALARM_FILING_STUCK, "found", "filing", "not taken over: %s reference=%s",
                        err_name(e), f.reference);
        *recovered_count += e == GZ_OK && state == FOUND_TAKEN;
        if (e != GZ_OK || state != FOUND_TAKEN)
            TRY(set_state_of_court_only_filing(s->db, f.reference, e == GZ_OK ? state : f.state));
    }
    return GZ_BUSY;
}

static enum gz_err mark_court_only_filings_due_for_retry(struct db *db)
{
    DB_BEGIN(db);
    TRY(filings_known_only_to_court_recheck_soon(db));
    return db_commit(db);
}

enum gz_err restore_filings_known_only_to_court(struct filing_sender *s, bool ignore_retry_times)
{
    struct log_status log;
    size_t            taken = 0;
    log_service_status(s->bank->log, &log);
    if (log.state == LOG_ASKING) return GZ_OK;
    if (ignore_retry_times) TRY(mark_court_only_filings_due_for_retry(s->db));
    TRY(restore_court_only_filings_due_for_retry(s, &taken));
    /* Try all remaining filings again. A supplement or motion can be recovered only after its suit,
     * which may come later in the court's list. */
    for (size_t i = 0; taken > 0 && i < ROUNDS_MAX; i++) {
        TRY(mark_court_only_filings_due_for_retry(s->db));
        TRY(restore_court_only_filings_due_for_retry(s, &taken));
    }
    return GZ_OK;
}
