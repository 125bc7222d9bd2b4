#include "api/litigation/suit_commands.h"

#include <string.h>

#include "api/command_socket_auth.h"
#include "api/litigation/suit_command_json.h"
#include "api/litigation/filing_status_json.h"
#include "api/litigation/document_seal_status_json.h"
#include "api/upload_size_limits.h"
#include "api/socket_command_helpers.h"
#include "app/audit_note.h"
#include "app/error_advice_texts.h"
#include "app/litigation/filing/detect_filing_lost_by_court.h"
#include "app/litigation/filing/file_suit.h"
#include "app/litigation/filing/filings_known_only_to_court.h"
#include "app/litigation/filing/review_suit_draft.h"
#include "app/litigation/filing/electronic_seal_client.h"
#include "app/litigation/filing/hand_in_form.h"
#include "app/litigation/filing/stamped_page_scans.h"
#include "app/litigation/suit/suit_access.h"
#include "app/people/sign_in_lock_handling.h"
#include "base/refusal.h"
#include "core/base64.h"
#include "host/host.h"
#include "host/json_ref.h"
#include "host/json_type_conversions.h"

struct suit_command_context {
    const struct case_site          *site;
    const struct litigation_context *l;
    const struct permission_request *permit;
};

/* --- checking that the user reaches what a command names -------------------------------------- */

static enum gz_err check_suit(const struct suit_command_context *c, const json_t *request,
                              struct buf *why)
{
    return suit_access_check(c->l, c->permit, command_request_string_field(request, "reference"),
                             why);
}

static enum gz_err check_suit_if_named(const struct suit_command_context *c, const json_t *request,
                                       struct buf *why)
{
    const bool is_named = command_request_string_field(request, "reference").n > 0;
    return is_named ? check_suit(c, request, why) : GZ_OK;
}

/* Among several suits, the refusal names the one that it is about. */
static enum gz_err check_shown_suits(const struct suit_command_context *c, const json_t *request,
                                     struct buf *why)
{
    const json_t *references = json_object_get(request, "references");
    if (references == NULL) return check_suit(c, request, why);
    JSON_EACH(reference, references) {
        const char *text = json_is_string(reference) ? json_string_value(reference) : "";
        TRY(buf_add_all(why, text, "："));
        TRY(suit_access_check(c->l, c->permit, bytes_str(text), why));
        why->n = 0;
    }
    audit_note_clear_accessed_objects(); /* The command notes each suit by its reference. */
    return GZ_OK;
}

static enum gz_err check_contract(const struct suit_command_context *c, const json_t *request,
                                  struct buf *why)
{
    return suit_access_check_contract(c->l, c->permit,
                                      command_request_string_field(request, "contract_no"), why);
}

static enum gz_err check_drafted_loans(const struct suit_command_context *c, const json_t *request,
                                       struct buf *why)
{
    JSON_EACH(loan, json_object_get(request, "loans")) {
        const char *handle = json_is_string(loan) ? json_string_value(loan) : "";
        TRY(suit_access_check_loan(c->l, c->permit, bytes_str(handle), why));
    }
    const bool is_named = command_request_string_field(request, "contract_no").n > 0;
    return is_named ? check_contract(c, request, why) : GZ_OK;
}

static bool is_about_filing_known_only_to_court(const json_t *request)
{
    return filing_known_only_to_court_needs_staff(
        filing_known_only_to_court_parse_state(command_request_string_field(request, "task")));
}

/* A filing that only the court knows has no loan, and so no sub-branch. */
static enum gz_err check_filing(const struct suit_command_context *c, const json_t *request,
                                struct buf *why)
{
    if (is_about_filing_known_only_to_court(request)) return GZ_OK;
    return suit_access_check_filing(c->l, c->permit,
                                    command_request_string_field(request, "reference"), why);
}

/* --- commands that list, draft and review suits ----------------------------------------------- */

static bool wants_papers(const json_t *request)
{
    return json_member_bool(request, "papers");
}

static enum gz_err run_suit_list_command(const struct suit_command_context *c,
                                         const struct account *, const json_t *, json_t **answer,
                                         struct buf *)
{
    return suit_list_command_json(c->l, c->permit, answer);
}

static enum gz_err run_suit_show_command(const struct suit_command_context *c,
                                         const struct account *, const json_t *request,
                                         json_t **answer, struct buf *why)
{
    const json_t *references = json_object_get(request, "references");
    if (references != NULL)
        return suit_show_many_command_json(c->l, references, wants_papers(request), answer, why);
    return suit_show_command_json(c->l, command_request_string_field(request, "reference"),
                                  wants_papers(request), answer, why);
}

static enum gz_err run_suit_draft_command(const struct suit_command_context *c,
                                          const struct account *who, const json_t *request,
                                          json_t **answer, struct buf *why)
{
    return suit_draft_command_json(c->l, who, c->permit, request, answer, why);
}

static enum gz_err run_suit_review_command(const struct suit_command_context *c,
                                           const struct account *who, const json_t *request,
                                           json_t **answer, struct buf *why)
{
    const struct bytes               act = command_request_string_field(request, "act");
    const struct suit_review_request r = {
        .action = bytes_eq(act, BYTES_LIT("approve"))  ? SUIT_APPROVE
                  : bytes_eq(act, BYTES_LIT("return")) ? SUIT_RETURN
                                                       : SUIT_DROP,
        .reference = command_request_string_field(request, "reference"),
        .version = (uint64_t)json_member_int(request, "version"),
        .are_warnings_confirmed = json_member_bool(request, "confirm"),
        .reason = command_request_string_field(request, "reason")};
    TRY(suit_apply_review(c->l, who, &r, clock_now(), why));
    return suit_show_command_json(c->l, r.reference, false, answer, why);
}

/* --- commands that check, stamp, file and follow up a suit at the court ----------------------- */

static enum gz_err run_command_to_validate_suit_at_court(const struct suit_command_context *c,
                                                         const struct account *,
                                                         const json_t *request, json_t **answer,
                                                         struct buf *why)
{
    return suit_precheck_at_court(c->l, c->site->court,
                                  command_request_string_field(request, "reference"), answer, why);
}

static enum gz_err run_suit_status_command(const struct suit_command_context *c,
                                           const struct account *, const json_t *request,
                                           json_t **answer, struct buf *why)
{
    TRY(filings_of_suits_json(c->l, c->permit, command_request_string_field(request, "reference"),
                              answer, why));
    TRY(filings_add_task_details_to_json(c->l, *answer));
    return wants_papers(request) ? filings_add_documents_to_json(c->l->bank, c->l->db, *answer)
                                 : GZ_OK;
}

static enum gz_err run_file_suit_command(const struct suit_command_context *c,
                                         const struct account *who, const json_t *request,
                                         json_t **answer, struct buf *why)
{
    DEFER(json_unref) json_t *answers = NULL;
    const struct bytes        reference = command_request_string_field(request, "reference");
    TRY(suit_preview_reply_to_supplement_request(c->l, reference, &answers));
    enum gz_err e = suit_submit_to_court(c->l, who, reference,
                                         command_request_string_field(request, "batch"), why);
    if (e == GZ_CONFLICT)
        e = suit_refile_if_court_lost_it(c->l, c->site->court, who, reference, why);
    TRY(e);
    c->site->filed(c->site->ctx);
    TRY(run_suit_status_command(c, who, request, answer, why));
    return answers == NULL || json_object_set(*answer, "answers", answers) == 0 ? GZ_OK : GZ_MEMORY;
}

static enum gz_err run_handed_in_command(const struct suit_command_context *c,
                                         const struct account *who, const json_t *request,
                                         json_t **answer, struct buf *why)
{
    const struct hand_in_request r = {
        .context = {c->l->bank, c->l->db, who, c->permit, clock_now()},
        .reference = command_request_string_field(request, "reference"),
        .answers = request};
    TRY(hand_in_form_submit(c->l, &r, why));
    c->l->on_new_records(c->l->ctx);
    return run_suit_status_command(c, who, request, answer, why);
}

static enum gz_err decode_request_file(const json_t *request, struct buf *out, struct buf *why)
{
    const struct bytes text = command_request_string_field(request, "request");
    TRY(buf_reserve(out, base64_decoded_max(text.n)));
    const enum gz_err e = base64_decode(BASE64_STD_PADDED, text, out->p, out->cap, &out->n);
    if (e != GZ_OK) (void)buf_add_str(why, "request: Base64");
    return e;
}

static enum gz_err run_command_to_stamp_suit_documents(const struct suit_command_context *c,
                                                       const struct account              *who,
                                                       const json_t *request, json_t **answer,
                                                       struct buf *why)
{
    DEFER(suit_fini) struct suit s = {0};
    DEFER(buf_fini) struct buf   scan = {0};
    TRY(suit_get(c->l->db, command_request_string_field(request, "reference"), &s));
    TRY(decode_request_file(request, &scan, why));
    const struct staff_confirmation_of_stamped_scan word = {
        command_request_string_field(request, "paper"), .replacement_scan = buf_bytes(&scan)};
    const bool        is_again = json_member_bool(request, "again");
    const enum gz_err in_hand = suit_check_sealing_allowed(c->l, &s, why);
    /* If the suit is already filed (GZ_CONFLICT), the command may still report which documents bear
     * the bank's seal. It fails only if the user asks to stamp them or sends a stamped scan. */
    if (in_hand != GZ_CONFLICT || word.document.n > 0 || is_again) TRY(in_hand);
    why->n = 0;
    if (word.document.n > 0)
        TRY(accept_scan_that_staff_confirm_is_stamped(c->l, who, &s, &word, why));
    else if (in_hand == GZ_OK && seal_service_is_configured(c->l))
        TRY(suit_check_and_seal_documents(
            c->l, who, &s, (struct documents_to_seal_selection){.replaces_seals = is_again}, why));
    const struct stamping_status_request_context v = {.l = c->l, .who = who};
    struct suit_seal_summary                     sealed;
    TRY(suit_seal_summary_build(&v, &s, &sealed));
    *answer = sealed.suit_json;
    return wants_papers(request) ? suit_add_document_pdfs_to_json(c->l, &s, *answer, why) : GZ_OK;
}

static enum gz_err run_withdraw_or_amend_command(const struct suit_command_context *c,
                                                 const struct account *who, const json_t *request,
                                                 json_t **answer, struct buf *why)
{
    DEFER(buf_fini) struct buf pdf = {0};
    TRY(decode_request_file(request, &pdf, why));
    if (pdf.n > WITHDRAWAL_PAPER_MAX) return refuse(why, GZ_LIMIT, WITHDRAWAL_PAPER_TOO_LARGE);
    const bool amends = bytes_eq(command_request_string_field(request, "act"), BYTES_LIT("amend"));
    const struct withdraw_or_amend_request r = {amends ? SUIT_AMENDMENT : SUIT_WITHDRAWAL,
                                                buf_bytes(&pdf)};
    TRY(suit_submit_withdrawal_or_amendment(
        c->l, who, command_request_string_field(request, "reference"), r, why));
    c->site->filed(c->site->ctx);
    return run_suit_status_command(c, who, request, answer, why);
}

static enum gz_err run_command_to_mark_filing_task_done(const struct suit_command_context *c,
                                                        const struct account              *who,
                                                        const json_t *request, json_t **answer,
                                                        struct buf *why)
{
    const struct bytes reference = command_request_string_field(request, "reference");
    const enum gz_err  e = is_about_filing_known_only_to_court(request)
                               ? dismiss_filing_known_only_to_court(c->l->db, who, reference, why)
                               : filing_finish_task(c->l->db, who, reference, request, why);
    if (e == GZ_MISSING && why->n == 0)
        (void)buf_add_str(why, "该待办不存在：见 guzheng case status");
    TRY(e);
    TRY(filings_of_suits_json(c->l, c->permit, (struct bytes){0}, answer, why));
    return filings_add_task_details_to_json(c->l, *answer);
}

/* Assigns to a loan a filing that the court lists but the bank's database lacks. The background job
 * for filings imports the filing as soon as the court responds. */
static enum gz_err run_link_filing_to_loan_command(const struct suit_command_context *c,
                                                   const struct account *who, const json_t *request,
                                                   json_t **answer, struct buf *why)
{
    TRY(assign_court_only_filing_to_loan(
        c->l, who, command_request_string_field(request, "reference"),
        command_request_string_field(request, "contract_no"), why));
    c->site->list_court(c->site->ctx);
    TRY(filings_of_suits_json(c->l, c->permit, (struct bytes){0}, answer, why));
    return filings_add_task_details_to_json(c->l, *answer);
}

static const struct {
    const char *route;
    enum gz_err (*check_access)(const struct suit_command_context *c, const json_t *request,
                                struct buf *why);
    enum gz_err (*run)(const struct suit_command_context *c, const struct account *who,
                       const json_t *request, json_t **answer, struct buf *why);
    bool needs_court;
} acts[] = {{"POST /control/cases:list", check_suit_if_named, run_suit_list_command, false},
            {"POST /control/cases:show", check_shown_suits, run_suit_show_command, false},
            {"POST /control/cases:draft", check_drafted_loans, run_suit_draft_command, false},
            {"POST /control/cases:approve", check_suit, run_suit_review_command, false},
            {"POST /control/cases:return", check_suit, run_suit_review_command, false},
            {"POST /control/cases:drop", check_suit, run_suit_review_command, false},
            {"POST /control/cases:check", check_suit, run_command_to_validate_suit_at_court, true},
            {"POST /control/cases:seal", check_suit, run_command_to_stamp_suit_documents, false},
            {"POST /control/cases:file", check_suit, run_file_suit_command, true},
            {"POST /control/cases:handed-in", check_suit, run_handed_in_command, false},
            {"POST /control/cases:status", check_suit_if_named, run_suit_status_command, false},
            {"POST /control/cases:withdraw", check_suit, run_withdraw_or_amend_command, true},
            {"POST /control/cases:amend", check_suit, run_withdraw_or_amend_command, true},
            {"POST /control/cases:done", check_filing, run_command_to_mark_filing_task_done, false},
            {"POST /control/cases:take", check_contract, run_link_filing_to_loan_command, true}};

static enum gz_err refuse_unknown_command(struct buf *why)
{
    return refuse(why, GZ_MALFORMED,
                  "act: list, show, draft, approve, return, drop, check, seal, file, "
                  "handed-in, status, withdraw, amend, done or take");
}

static enum gz_err authorise_and_run_command(struct case_site *site, const struct http_request *r,
                                             const json_t *request, json_t **answer,
                                             struct buf *why)
{
    struct routed  found;
    struct account who;
    if (route_find(AT_BANK_SOCKET, r, request, &found) != GZ_OK) return refuse_unknown_command(why);
    DEFER(litigation_context_release) struct litigation_context *l = NULL;
    SIGN_IN_LOCK_TAKE(site->lock);
    TRY(litigation_context_acquire(site->pool, &l, why));
    l->serial_lock = &site->lock;
    TRY(command_authorise_user(l->db, found.route, request, &who, why));
    const struct permission_request   permit = command_auth_permit(&who, found.route->act);
    const struct suit_command_context c = {site, l, &permit};
    for (size_t i = 0; i < COUNT_OF(acts); i++) {
        if (!route_is(found.route, acts[i].route)) continue;
        if (acts[i].needs_court && site->court == NULL)
            return refuse(why, GZ_MISSING, advice_text_for_web(ADVICE_NO_COURT_API));
        TRY(acts[i].check_access(&c, request, why));
        return acts[i].run(&c, &who, request, answer, why);
    }
    return refuse_unknown_command(why);
}

enum gz_err suit_commands_handle_request(void *ctx, const struct http_request *r,
                                         struct http_reply *reply)
{
    DEFER(json_unref) json_t  *request = json_parse(r->body);
    DEFER(json_unref) json_t  *answer = NULL;
    DEFER(buf_fini) struct buf why = {0};
    const enum gz_err          e = authorise_and_run_command(ctx, r, request, &answer, &why);
    return command_write_reply(e, answer, &why, reply);
}
