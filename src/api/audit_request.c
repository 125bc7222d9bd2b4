#include "api/audit_request.h"

#include <stdio.h>
#include <stdlib.h>

#include "api/login_session.h"
#include "api/action_reason_parser.h"
#include "app/audit_note.h"
#include "compliance/audit_name.h"
#include "host/host.h"
#include "host/http_observer.h"
#include "host/json_ref.h"
#include "host/json_type_conversions.h"
#include "store/db/commit_hook.h"

enum { CUSTOMER_LISTENERS = AT_CUSTOMER_PAGES | AT_PARTY_PAGES };

struct audited_request {
    struct request_details_for_audit_log note;
    const struct route                  *route; /* NULL: the request is not audited. */
    enum route_listener                  listener;
    size_t committed_lines_n; /* The number of audit lines already committed. */
};

static struct db_pool                      *audit_pool;
static struct audit_queue                  *waiting_lines;
static thread_local struct audited_request *current_request;

/* --- classifying actions and routes for the audit log ----------------------------------------- */

static bool is_search_action(enum act act)
{
    return act == ACT_LOAN_FIND || act == ACT_EVIDENCE_FIND || act == ACT_LOG_READ;
}

static bool action_reads_specific_loans(enum act act)
{
    return act == ACT_SUIT_READ || act == ACT_EVIDENCE_PROVE || act == ACT_EVIDENCE_DISCLOSE;
}

/* Returns whether the route changes nothing. The HTTP method alone does not show that, because
 * commands and searches read by POST. */
static bool is_read_only_route(const struct route *route)
{
    const enum act act = route->act;
    return route->name[0] == 'G' || is_search_action(act) || action_reads_specific_loans(act) ||
           act == ACT_SUIT_LIST || act == ACT_DESK_READ || act == ACT_ROBOT_READ;
}

/* Returns whether repeated requests to this route are logged only once an hour. That includes
 * saving a draft, because a defendant's page saves one at every pause in typing. */
static bool are_repeats_logged_once_per_hour(const struct route *route)
{
    return is_read_only_route(route) || route->budget == BUDGET_DRAFT;
}

/* Returns whether a successful request to this route needs no audit line, because the evidence
 * records or robot tasks that the request creates already document it. */
static bool skips_audit_log_on_success(const struct route *route)
{
    return route->act == ACT_EVIDENCE_ADD || route->act == ACT_ROBOT_WORK;
}

/* Returns whether the request discloses or exports data. Its reply is sent only after its audit
 * line is on disk. */
static bool request_discloses_data(const struct audited_request *a)
{
    const enum act act = a->route->act;
    return act == ACT_REVEAL || act == ACT_LOG_TAKE || act == ACT_LIST_SAVE ||
           (act == ACT_BACKUP && is_read_only_route(a->route)) ||
           (act == ACT_EXPORT_TAKE && !a->note.is_list) ||
           (act == ACT_EVIDENCE_DISCLOSE && a->note.entry.reason[0] != 0);
}

/* --- filling an audit entry from the HTTP request --------------------------------------------- */

static const char *listener_name(enum route_listener listener)
{
    if ((listener & (AT_BANK_PAGES | AT_COURT_PAGES)) != 0) return "pages";
    if ((listener & (AT_BANK_SOCKET | AT_COURT_SOCKET)) != 0) return "command";
    if (listener == AT_CUSTOMER_PAGES) return "phone";
    if (listener == AT_PARTY_PAGES) return "party";
    return listener == AT_ROBOT_SOCKET ? "robot" : "api";
}

/* Copies the event name into the audit entry, but only if the name looks like an identifier,
 * because it comes from a request body that may contain anything. */
static void set_audit_event_name(const char *event_name, struct audit_entry *entry)
{
    if (event_name[strspn(event_name, "abcdefghijklmnopqrstuvwxyz_-")] == 0)
        audit_copy_text(bytes_str(event_name), entry->body_action, sizeof entry->body_action);
}

/* Returns the ID of the object that the request is about, for the audit log. For customers and
 * defendants, only the URL path is used, so that they cannot flood the log by varying a query
 * parameter. */
static struct bytes requested_object_reference(const struct http_request *r, const json_t *body,
                                               const struct routed *matched_route)
{
    const struct bytes in_path =
        matched_route->names[strstr(matched_route->route->name, "{organisation}") ? 1 : 0];
    const char *in_query = http_query(r, "reference");
    if (in_path.n > 0 || (matched_route->route->doors & CUSTOMER_LISTENERS) != 0) return in_path;
    return in_query != NULL ? bytes_str(in_query) : json_member_bytes(body, "reference");
}

struct audit_request_inputs {
    const struct http_request *request;
    const json_t              *body;
    const struct routed       *matched_route;
};

static struct bytes path_placeholder_value(const struct routed *matched_route,
                                           struct bytes         placeholder)
{
    size_t i = 0;
    for (const char *at = matched_route->route->name; (at = strchr(at, '{')) != NULL; at++, i++)
        if (bytes_starts(bytes_str(at), placeholder)) return matched_route->names[i];
    return (struct bytes){0};
}

static struct bytes read_request_value_for_audit(void *ctx, struct bytes selector)
{
    const struct audit_request_inputs *s = ctx;
    if (selector.p[0] == '{') return path_placeholder_value(s->matched_route, selector);
    if (selector.p[0] == '?') {
        char name[AUDIT_WORD_SIZE];
        audit_copy_text(bytes_slice(selector, 1, selector.n), name, sizeof name);
        const char *value = http_query(s->request, name);
        return bytes_str(value == NULL ? "" : value);
    }
    if (s->body == NULL) return (struct bytes){0};
    const json_t *member = json_object_getn(s->body, (const char *)selector.p, selector.n);
    if (json_is_string(member)) return bytes_str(json_string_value(member));
    return bytes_str(member == NULL || json_is_null(member) || json_is_false(member) ? "" : "true");
}

static const struct audit_action_display_name *display_name_of_audited_action(
    const struct audit_entry *entry)
{
    return audit_action_find_display_name(
        (struct logged_action_key){entry->route, entry->body_action, entry->detail});
}

const char *audit_request_action_label(void)
{
    const struct audited_request           *a = current_request;
    const struct audit_action_display_name *name =
        a != NULL && a->route != NULL ? display_name_of_audited_action(&a->note.entry) : NULL;
    return name == NULL ? NULL : name->label;
}

void audit_request_set_route(enum route_listener listener, const struct http_request *r,
                             const json_t *body, const struct routed *matched_route)
{
    struct audited_request *a = current_request;
    const struct route     *route = matched_route->route;
    if (a == NULL || a->note.is_access_granted || route->act == ACT_OPEN) return;
    if (route->act == ACT_SESSION && is_read_only_route(route)) return;
    DEFER(buf_fini) struct buf reason = {0};
    struct audit_entry        *x = &a->note.entry;
    a->route = route;
    a->listener = listener;
    x->act = permission_of(route->act)->name;
    x->listener = listener_name(listener);
    x->route = route->name;
    audit_copy_text(request_client_ip_address(r), x->from, sizeof x->from);
    audit_copy_text(bytes_str(r->id), x->request, sizeof x->request);
    audit_copy_text(requested_object_reference(r, body, matched_route), x->object.number,
                    sizeof x->object.number);
    set_audit_event_name(json_member_str(body, "act"), x);
    x->detail = audit_find_condition_met_by_request(
        route->name, x->body_action, read_request_value_for_audit,
        &(struct audit_request_inputs){r, body, matched_route});
    if (permission_of(route->act)->needs_reason &&
        request_read_reason_for_action(r, body, &reason) == GZ_OK && reason.n > 0)
        audit_entry_set_reason(x, buf_bytes(&reason));
    a->note.wants_certificates =
        route->act == ACT_EVIDENCE_PROVE || route->act == ACT_EVIDENCE_DISCLOSE;
    a->note.is_list = is_read_only_route(route) && x->object.number[0] == 0 &&
                      !action_reads_specific_loans(route->act);
}

void audit_request_arrived(enum route_listener listener, const struct http_request *r)
{
    struct routed found;
    (void)!route_find(listener, r, NULL, &found);
}

/* --- writing audit log lines ------------------------------------------------------------------ */

static size_t count_audit_lines(const struct audited_request *a)
{
    return a->note.objects.n == 0 ? 1 : a->note.objects.n / sizeof(struct audit_object);
}

static struct audit_entry build_audit_entry_for_nth_object(const struct audited_request *a,
                                                           size_t                        line_index)
{
    struct audit_entry         entry = a->note.entry;
    const struct audit_object *objects = (const void *)a->note.objects.p;
    if (a->note.objects.n > 0) entry.object = objects[line_index];
    entry.at = clock_now();
    return entry;
}

static enum gz_err write_audit_lines(struct db *db, const struct audited_request *a)
{
    TRY(a->note.failure);
    for (size_t i = a->committed_lines_n; i < count_audit_lines(a); i++) {
        const struct audit_entry entry = build_audit_entry_for_nth_object(a, i);
        TRY(audit_entries_write(db, &entry, 1));
    }
    return GZ_OK;
}

static bool must_write_audit_line_before_commit(const struct audited_request *a)
{
    return a->route != NULL && a->note.is_access_granted &&
           !are_repeats_logged_once_per_hour(a->route) && !skips_audit_log_on_success(a->route);
}

static enum gz_err write_audit_lines_before_commit(struct db *db)
{
    return must_write_audit_line_before_commit(current_request)
               ? write_audit_lines(db, current_request)
               : GZ_OK;
}

static void mark_audit_lines_committed(void)
{
    struct audited_request *a = current_request;
    if (!must_write_audit_line_before_commit(a)) return;
    /* If the handler has noted no accessed object yet, note the one that the request itself names,
     * whose audit line was just committed. Objects noted later then get their own lines. */
    if (a->note.objects.n == 0)
        audit_note_add_accessed_object(bytes_str(a->note.entry.object.number));
    a->committed_lines_n = count_audit_lines(a);
    a->note.latest = 0;
}

static void set_audit_result_from_refusal(struct audit_entry *entry, const struct http_reply *reply)
{
    DEFER(json_unref) json_t *problem = json_parse(buf_bytes(&reply->body));
    audit_copy_text(json_member_bytes(problem, "code"), entry->result, sizeof entry->result);
    if (entry->result[0] == 0)
        (void)snprintf(entry->result, sizeof entry->result, "%d", reply->status);
}

/* Returns whether the caller is unidentified and came over the network. Callers on the Unix sockets
 * are local users, whose commands need not name a person. */
static bool is_anonymous_remote_caller(const struct audited_request *a)
{
    return !a->note.is_identified &&
           (a->listener & (AT_BANK_SOCKET | AT_COURT_SOCKET | AT_ROBOT_SOCKET)) == 0;
}

/* Logs an unidentified caller's refused request. The refusal is sent even if logging fails. */
static enum gz_err log_anonymous_refusal(const struct audited_request *a)
{
    const struct audit_entry entry = build_audit_entry_for_nth_object(a, 0);
    (void)!audit_queue_add_anonymous_refusal(waiting_lines, &entry);
    return GZ_OK;
}

static void hash_texts(struct hasher *h, const char *const *texts, size_t n)
{
    for (size_t i = 0; i < n; i++)
        hasher_add(h, (struct bytes){(const uint8_t *)texts[i], strlen(texts[i]) + 1});
}

static void hash_audit_action_name(struct hasher *h, const struct audit_entry *x)
{
    const struct audit_action_display_name *name = display_name_of_audited_action(x);
    hash_texts(h, name == NULL ? &x->route : &name->label, 1);
}

/* Returns the key by which a customer's or defendant's repeated refused requests share one audit
 * line. The key leaves out the requested object and the IP address, because the caller can vary
 * both at will. All HTTP 429 replies to one caller share a key. */
static uint64_t customer_refusal_dedup_key(const struct audit_entry *entry,
                                           const struct http_reply  *reply)
{
    const char *const texts[] = {entry->actor, entry->route, entry->result};
    struct hasher     h;
    hasher_init(&h, SUITE_INTL);
    hash_texts(&h, texts, reply->status == 429 ? 1 : COUNT_OF(texts));
    const struct hash key = hasher_end(&h);
    return read_be64(key.b);
}

/* Returns a hash that is equal for repeats of a request, so that the audit log records them only
 * once an hour. Returns 0 if every repeat must be logged. Only reads, draft saves, refusals of
 * customers and "retry" or "sign in" refusals are deduplicated. One web page's API calls count as
 * one read, and so do all views of one file. Different files, searches and list lengths count
 * separately. */
static uint64_t repeated_request_dedup_key(const struct audited_request *a,
                                           const struct audit_entry     *entry,
                                           const struct http_request    *r,
                                           const struct http_reply      *reply)
{
    const bool is_customer = (a->listener & CUSTOMER_LISTENERS) != 0;
    const bool is_put_off = reply->status == 429 || reply->status == 503 ||
                            (reply->status == 401 && entry->actor[0] == 0);
    const bool is_file =
        request_budget_covers_file_downloads(a->route->budget) ||
        (reply->content_type != NULL && strstr(reply->content_type, "json") == NULL);
    const char *const texts[] = {entry->actor,    entry->act,
                                 entry->listener, is_customer ? "" : entry->from,
                                 entry->result,   entry->object.number};
    struct hasher     h;
    if (is_customer && reply->status >= 400) return customer_refusal_dedup_key(entry, reply);
    if (!are_repeats_logged_once_per_hour(a->route) && !is_put_off) return 0;
    hasher_init(&h, SUITE_INTL);
    hash_texts(&h, texts, COUNT_OF(texts));
    if (!is_put_off) hash_audit_action_name(&h, entry);
    hasher_add(&h, (struct bytes){(const uint8_t *)&entry->object.matter_id,
                                  sizeof entry->object.matter_id});
    if (is_file) hasher_add(&h, r->path);
    if (entry->has_count)
        hasher_add(&h, (struct bytes){(const uint8_t *)&entry->count, sizeof entry->count});
    if (is_search_action(a->route->act)) hasher_add(&h, r->body);
    const struct hash key = hasher_end(&h);
    return read_be64(key.b);
}

static enum gz_err write_audit_lines_now(const struct audited_request *a)
{
    DB_SESSION(db, audit_pool);
    DB_BEGIN(db);
    TRY(write_audit_lines(db, a));
    return db_commit(db);
}

static enum gz_err audit_answered_request(void *state, const struct http_request *r,
                                          const struct http_reply *reply)
{
    struct audited_request *a = state;
    const bool              is_done = reply->status < 400;
    enum gz_err             e = a->note.failure;
    if (a->route == NULL || (is_done && skips_audit_log_on_success(a->route))) return GZ_OK;
    /* A sign-out by a caller who had no session has changed nothing, so it is not logged. */
    if (is_done && a->route->act == ACT_SESSION && is_anonymous_remote_caller(a)) return GZ_OK;
    const size_t n = count_audit_lines(a);
    if (is_done && a->committed_lines_n < n && request_discloses_data(a))
        return write_audit_lines_now(a);
    if (!is_done) set_audit_result_from_refusal(&a->note.entry, reply);
    if (!is_done && is_anonymous_remote_caller(a)) return log_anonymous_refusal(a);
    /* An action that fails after its audit line was committed gets a second line for the
     * failure. */
    for (size_t i = !is_done && a->committed_lines_n == n ? n - 1 : a->committed_lines_n;
         i < n && e == GZ_OK; i++) {
        const struct audit_entry entry = build_audit_entry_for_nth_object(a, i);
        e = audit_queue_add(waiting_lines, &entry, repeated_request_dedup_key(a, &entry, r, reply));
    }
    /* A read request is refused if it cannot be written to the audit log. Status and alarm requests
     * are exempt, because operators need them to diagnose the failure. */
    const bool is_diagnosis = a->route->act == ACT_STATUS || a->route->act == ACT_ALARM_READ;
    return is_done && is_read_only_route(a->route) && !is_diagnosis ? e : GZ_OK;
}

/* --- HTTP server hooks that audit each request ------------------------------------------------ */

static struct commit_hook line_hook = {NULL, write_audit_lines_before_commit,
                                       mark_audit_lines_committed};

static enum gz_err attach_audit_state_to_thread(void **state)
{
    if (*state == NULL) {
        struct audited_request *a = malloc(sizeof *a);
        if (a == NULL) return GZ_MEMORY;
        *a = (struct audited_request){.note.entry.result = AUDIT_DONE};
        *state = a;
    }
    current_request = *state;
    audit_note_set_for_current_thread(&current_request->note);
    db_set_commit_hook(&line_hook);
    return GZ_OK;
}

static void detach_audit_state_from_thread(void)
{
    current_request = NULL;
    audit_note_set_for_current_thread(NULL);
    db_set_commit_hook(NULL);
}

static void free_audited_request(void *state)
{
    struct audited_request *a = state;
    buf_fini(&a->note.objects);
    free(a);
}

void audit_request_start_logging(struct db_pool *pool, struct audit_queue *queue)
{
    static const struct http_observer observer = {attach_audit_state_to_thread,
                                                  detach_audit_state_from_thread,
                                                  audit_answered_request, free_audited_request};
    line_hook.pool = audit_pool = pool;
    waiting_lines = queue;
    http_set_observer(&observer);
}
