#include "app/court/party/defendant_sign_in.h"

#include <ctype.h>
#include <stdio.h>

#include "app/court/evidence/validate_submitted_filing.h"
#include "app/court/filing_status.h"
#include "app/court/court_chain_records.h"
#include "app/court/party/party_litigation_agent.h"
#include "app/court/party/defendant_document_files.h"
#include "base/case_number.h"
#include "base/refusal.h"
#include "base/text.h"
#include "base/wiped_buf.h"
#include "host/host.h"
#include "host/json_ref.h"
#include "host/json_text.h"
#include "host/json_type_conversions.h"
#include "store/court/party_sign_in_credentials.h"

enum { NUMBER_SIZE = 72 };

#define NO_CASE   "未找到您的案件：请核对案号，或拨打 12368 查询"
#define NO_TICKET "身份核验已过期：请重新输入案号并核验身份"
#define NO_CODE                                                                                    \
    "案号、证件号码或访问码有误：请核对。"                                                         \
    "连续输错 5 次后，访问码失效，请联系法院或拨打 12368"

struct hash party_id_number_hash(const struct court *c, struct bytes id_number)
{
    const struct duplicate_suit_hash mark =
        hash_for_detecting_duplicate_suits(c, HASH_ROLE_DEFENDANT, id_number);
    struct hash person;
    memcpy(person.b, mark.hash, sizeof person.b);
    return person;
}

/* --- finding the case to sign in to ----------------------------------------------------------- */

struct sign_in_case_search {
    struct db             *db;
    struct case_number_key wanted;
    int64_t                found_suit_id;
};

static enum gz_err select_suit_if_case_number_matches(void *ctx, int64_t suit_id)
{
    struct sign_in_case_search              *s = ctx;
    DEFER(filing_row_fini) struct filing_row suit = {0};
    TRY(filing_row_get_by_id(s->db, suit_id, &suit));
    DEFER(court_status_fini) struct court_status status = {0};
    TRY(court_status_parse(buf_bytes(&suit.status), NULL, &status));
    /* His papers may still bear the number from before a remand. */
    const struct docket *d = &status.progress.docket;
    for (size_t i = 0; i <= d->n; i++) {
        const struct case_number_key own =
            case_number_key(bytes_str(i < d->n ? d->entries[i].former_number : status.case_number));
        if (own.text[0] != 0 && strcmp(own.text, s->wanted.text) == 0) s->found_suit_id = suit_id;
    }
    return GZ_OK;
}

/* Finds the ticket holder's case by its number. Only his own suits are searched, so a stranger
 * learns nothing about a case number. GZ_MISSING: he has no such case. */
static enum gz_err find_case_of_ticket_holder(const struct court_staff_context  *d,
                                              const struct party_sign_in_ticket *t,
                                              struct bytes                       case_number,
                                              struct case_id_and_person_hash    *out)
{
    struct sign_in_case_search s = {d->db, case_number_key(case_number), 0};
    for (size_t i = 0; i <= t->firm_codes_n; i++) {
        const struct hash person =
            party_id_number_hash(d->court, i == 0 ? t->id_number : t->firm_codes[i - 1]);
        TRY(list_suits_of_defendant_or_agent(d->db, &person, select_suit_if_case_number_matches,
                                             &s));
    }
    *out = (struct case_id_and_person_hash){s.found_suit_id,
                                            party_id_number_hash(d->court, t->id_number)};
    return s.found_suit_id == 0 ? GZ_MISSING : GZ_OK;
}

/* --- determining for which defendants a signed-in person may act ------------------------------ */

/* Builds a sign-in ticket from JSON with the person's identity number and the credit codes of any
 * firms that he may act for. The ticket borrows these strings. */
static struct party_sign_in_ticket sign_in_ticket_from_holder_json(
    const json_t *holder, struct time issued_at, struct bytes firms[TICKET_FIRMS_MAX])
{
    const json_t               *list = json_object_get(holder, "firms");
    struct party_sign_in_ticket t = {.id_number = json_member_bytes(holder, "number"),
                                     .state = TICKET_ISSUED,
                                     .firm_codes = firms,
                                     .issued_at = issued_at};
    for (; t.firm_codes_n < json_array_size(list) && t.firm_codes_n < TICKET_FIRMS_MAX;
         t.firm_codes_n++)
        firms[t.firm_codes_n] = bytes_str(json_string_value(json_array_get(list, t.firm_codes_n)));
    return t;
}

/* Gives the session access to this defendant's part of the case, if the person who is signing in
 * may act for him. */
static enum event_refusal grant_access_to_defendant(struct party_session        *v,
                                                    const struct case_defendant *d,
                                                    struct party_sign_in_ticket  ticket)
{
    char number[NUMBER_SIZE] = "";
    for (size_t i = 0; i + 1 < sizeof number && d->id_number[i] != 0; i++)
        number[i] = (char)toupper((unsigned char)d->id_number[i]);
    const struct loan_or_case_party  party = {.id_number = bytes_str(number)};
    const struct party_sign_in_event e = {ENTRY_OPEN_SESSION,
                                          .by = {.at = v->party_case.desk.now, .role = ROLE_TIMER}};
    struct authorised_agent          agents[PARTY_AGENTS_MAX];
    struct accessible_loan_or_case   sees[1 + PARTY_AGENTS_MAX];
    struct party_sign_in_result      answer = {.accessible = sees};
    struct party_sign_in_state       registry = {.parties = &party,
                                                 .parties_n = 1,
                                                 .tickets = &ticket,
                                                 .tickets_n = 1,
                                                 .agents = agents,
                                                 .agents_n = d->agents_n};
    for (size_t i = 0; i < d->agents_n; i++)
        agents[i] = party_agent_convert_for_sign_in_check(&d->agents[i]);
    const enum event_refusal refusal = party_sign_in_handle_event(&registry, &e, &answer);
    assert(answer.effects.n == 0);
    if (refusal == STEP_ACCEPTED)
        v->accesses[v->accesses_n++] = (struct defendant_access_grant){
            d, sees[0].agent == NULL ? NULL : &d->agents[sees[0].agent - agents]};
    return refusal;
}

/* Gives the session access to each defendant for whom the ticket's holder may act. GZ_MISSING:
 * there is no such defendant. GZ_CONFLICT: the ticket has expired. */
static enum gz_err grant_ticket_holder_access_to_defendants(struct party_session              *v,
                                                            const struct party_sign_in_ticket *t)
{
    for (size_t i = 0; i < v->party_case.defendants_n; i++)
        if (grant_access_to_defendant(v, &v->party_case.defendants[i], *t) == STEP_LATE)
            return GZ_CONFLICT;
    return v->accesses_n == 0 ? GZ_MISSING : GZ_OK;
}

enum gz_err party_session_open(struct party_session *v, const struct court_staff_context *d,
                               int64_t visit_id)
{
    DEFER(buf_fini) struct buf sealed = {0};
    DEFER(json_unref) json_t  *holder = NULL;
    struct bytes               firms[TICKET_FIRMS_MAX];
    int64_t                    suit_id;
    *v = (struct party_session){0};
    TRY(party_case_session_get(d->db, visit_id, &suit_id, &sealed));
    TRY(case_with_defendants_load(&v->party_case, d, suit_id));
    TRY(case_decrypt_party_json(&v->party_case, "visit", 0, buf_bytes(&sealed), &holder));
    v->used_access_code = json_member_bool(holder, "has_used_code");
    const struct party_sign_in_ticket ticket =
        sign_in_ticket_from_holder_json(holder, d->now, firms);
    return grant_ticket_holder_access_to_defendants(v, &ticket);
}

void party_session_fini(struct party_session *v)
{
    case_with_defendants_fini(&v->party_case);
}

/* Stores a new session under a random ID. GZ_MISSING: the ticket's holder may act for no defendant.
 * GZ_CONFLICT: the ticket has expired. Call inside a transaction. */
static enum gz_err begin_party_session(const struct court_staff_context     *d,
                                       const struct case_id_and_person_hash *person,
                                       const struct party_sign_in_ticket *t, const json_t *holder,
                                       int64_t *visit_id)
{
    DEFER(party_session_fini) struct party_session v = {0};
    DEFER(buf_fini) struct buf                     sealed = {0};
    uint64_t                                       random;
    TRY(case_with_defendants_load(&v.party_case, d, person->filed_id));
    TRY(grant_ticket_holder_access_to_defendants(&v, t));
    TRY(case_encrypt_party_json(&v.party_case, "visit", 0, holder, &sealed));
    random_bytes((uint8_t *)&random, sizeof random);
    *visit_id = (int64_t)(random >> 1);
    return party_case_session_set(d->db, person, *visit_id, buf_bytes(&sealed));
}

/* --- signing in with a one-time ticket from the court's identity service ---------------------- */

enum gz_err party_sign_in_ticket_issue(const struct court_staff_context *d, const json_t *body,
                                       char ticket[TICKET_TEXT_SIZE], struct buf *why)
{
    DEFER(court_filer_fini) struct court_filer parties = {0};
    DEFER(wiped_buf_fini) struct buf           text = {0}, sealed = {0};
    const char *fault = sign_in_ticket_validate_request(body, d->now);
    if (fault != NULL) return refuse(why, GZ_MALFORMED, fault);
    DEFER(json_unref) json_t *holder =
        json_pack("{s:O, s:O, s:O*}", "number", json_object_get(body, "number"), "firms",
                  json_object_get(body, "firms"), "about", json_object_get(body, "about"));
    if (holder == NULL) return GZ_MEMORY;
    sign_in_ticket_generate(ticket);
    const struct hash name = sign_in_ticket_hash(bytes_str(ticket));
    TRY(load_account_that_owns_defendant_files(d->court, d->db, &parties));
    TRY(json_add_text(holder, &text));
    TRY(vault_seal(&parties.encryption_key, BYTES_OF(name.b), buf_bytes(&text), &sealed));
    DB_BEGIN(d->db);
    TRY(party_sign_in_tickets_delete_old(d->db, time_to_ms(time_add_s(d->now, -TICKET_AGE_S_MAX))));
    TRY(party_sign_in_ticket_add(d->db, &name, time_to_ms(d->now), buf_bytes(&sealed)));
    return db_commit(d->db);
}

/* Signs a person in with a one-time ticket. GZ_MISSING: he has no such case, or may act for no
 * defendant in it. GZ_CONFLICT: the ticket is unknown or has expired. */
static enum gz_err sign_in_with_ticket(const struct court_staff_context *d, const json_t *body,
                                       int64_t *visit_id)
{
    DEFER(court_filer_fini) struct court_filer parties = {0};
    DEFER(wiped_buf_fini) struct buf           text = {0}, sealed = {0};
    const struct hash name = sign_in_ticket_hash(bytes_str(json_member_str(body, "ticket")));
    struct bytes      firms[TICKET_FIRMS_MAX];
    struct case_id_and_person_hash of;
    int64_t                        issued_ms;
    const enum gz_err              e = party_sign_in_ticket_get(d->db, &name, &issued_ms, &sealed);
    if (e != GZ_OK) return e == GZ_MISSING ? GZ_CONFLICT : e;
    TRY(load_account_that_owns_defendant_files(d->court, d->db, &parties));
    TRY(vault_unseal(&parties.encryption_key, BYTES_OF(name.b), buf_bytes(&sealed), &text));
    DEFER(json_unref) json_t         *holder = json_parse(buf_bytes(&text));
    const struct party_sign_in_ticket ticket =
        sign_in_ticket_from_holder_json(holder, court_time_of_ms(issued_ms), firms);
    const struct bytes about = json_member_bytes(holder, "about");
    TRY(find_case_of_ticket_holder(
        d, &ticket, about.n > 0 ? about : json_member_bytes(body, "case_number"), &of));
    DB_BEGIN(d->db);
    TRY(party_sign_in_ticket_consume(d->db, &name));
    TRY(begin_party_session(d, &of, &ticket, holder, visit_id));
    return db_commit(d->db);
}

/* --- signing in with an access code that a clerk has issued ----------------------------------- */

/* Hashes an access code with a secret key. Without the key, the code's twelve digits could be found
 * by brute force from a copy of the database. */
static enum gz_err hash_access_code(const struct court                   *c,
                                    const struct case_id_and_person_hash *person, const char *code,
                                    struct hash *out)
{
    DEFER(wiped_buf_fini) struct buf text = {0};
    TRY(buf_addf(&text, "code %lld ", (long long)person->filed_id));
    TRY(buf_add(&text, BYTES_OF(person->person.b)));
    for (; *code != 0; code++)
        if (*code != '-') TRY(buf_add_byte(&text, (uint8_t)*code));
    vault_keyed_hash(c->records->identity, "person", buf_bytes(&text), out->b);
    return GZ_OK;
}

enum gz_err party_access_code_issue(const struct court_staff_context      *d,
                                    const struct defendant_action_request *o,
                                    char code[PARTY_CODE_SIZE], struct buf *why)
{
    enum { GROUP = 10000 };
    DEFER(case_with_defendants_fini) struct case_with_defendants c = {0};
    struct case_defendant                                       *defendant;
    struct party_access_code                                     row = {0};
    uint32_t                                                     random[3];
    if (!account_role_allows(&d->user, ACT_DESK_PASS))
        return refuse(why, GZ_DENIED, PERMISSION_REFUSAL);
    DB_BEGIN(d->db);
    TRY(defendant_action_load_case(d, o, &c, &defendant, why));
    const struct party_agent *agent = party_agent_find(defendant, o->agent_id);
    if (o->agent_id != 0 && (agent == NULL || !party_agent_may_act(agent, c.decoded.today)))
        return refuse(why, GZ_CONFLICT, "该代理人尚未通过审核，或委托已经终止");
    const char *number = agent != NULL ? agent->id_number : defendant->id_number;
    const struct case_id_and_person_hash of = {c.suit.id,
                                               party_id_number_hash(d->court, bytes_str(number))};
    random_bytes((uint8_t *)random, sizeof random);
    (void)snprintf(code, PARTY_CODE_SIZE, "%04u-%04u-%04u", random[0] % GROUP, random[1] % GROUP,
                   random[2] % GROUP);
    TRY(hash_access_code(d->court, &of, code, &row.hash));
    TRY(party_access_code_set(d->db, &of, &row));
    TRY(party_case_session_end(d->db, &of));
    TRY(case_store_defendant_online_consents(&c, defendant, "hand_out"));
    return db_commit(d->db);
}

/* Loads the person's access code for a case. GZ_MISSING: he has no code, or too many wrong attempts
 * have disabled it. */
static enum gz_err read_usable_access_code(struct db                            *db,
                                           const struct case_id_and_person_hash *person,
                                           struct party_access_code             *out)
{
    TRY(party_access_code_get(db, person, out));
    return out->failed_attempts < TICKET_WRONG_CODES_MAX ? GZ_OK : GZ_MISSING;
}

/* Signs a person in with the access code that the clerk gave him. GZ_MISSING: the case, identity
 * number or code is wrong, or he may act for no defendant. GZ_MALFORMED: a field is empty. */
static enum gz_err sign_in_with_code(const struct court_staff_context *d, const json_t *body,
                                     int64_t *visit_id, struct buf *why)
{
    static const struct form_field fields[] = {{"case_number", "案号", .type = TYPED_TEXT},
                                               {"number", "证件号码", .type = TYPED_NUMBER},
                                               {"code", "访问码", .type = TYPED_NUMBER},
                                               {0}};
    DEFER(form_fini) struct form   form = {.body = body};
    struct case_id_and_person_hash of;
    struct party_access_code       row;
    struct hash                    typed;
    TRY(form_read(&form, fields, why));
    const struct party_sign_in_ticket ticket = {
        .id_number = json_member_bytes(form.values, "number"), .state = TICKET_ACCESS_CODE};
    DEFER(json_unref) json_t *holder = json_pack(
        "{s:O, s:b}", "number", json_object_get(form.values, "number"), "has_used_code", true);
    TRY(find_case_of_ticket_holder(d, &ticket, json_member_bytes(form.values, "case_number"), &of));
    TRY(hash_access_code(d->court, &of, json_member_str(form.values, "code"), &typed));
    /* The code is also looked up before the transaction, so that a request for a person without a
     * usable code never takes the write lock. */
    TRY(read_usable_access_code(d->db, &of, &row));
    DB_BEGIN(d->db);
    TRY(read_usable_access_code(d->db, &of, &row));
    const bool is_right = hash_eq(typed, row.hash);
    row.failed_attempts = is_right ? 0 : row.failed_attempts + 1;
    TRY(party_access_code_set(d->db, &of, &row));
    if (is_right) TRY(begin_party_session(d, &of, &ticket, holder, visit_id));
    TRY(db_commit(d->db));
    return is_right ? GZ_OK : GZ_MISSING;
}

enum gz_err party_sign_in(const struct court_staff_context *d, const json_t *body,
                          int64_t *visit_id, struct buf *why)
{
    const bool        has_ticket = json_object_get(body, "ticket") != NULL;
    const enum gz_err e = has_ticket ? sign_in_with_ticket(d, body, visit_id)
                                     : sign_in_with_code(d, body, visit_id, why);
    if (e != GZ_MISSING && e != GZ_CONFLICT) return e;
    if (!has_ticket) return refuse(why, GZ_DENIED, NO_CODE);
    return refuse(why, GZ_DENIED, e == GZ_MISSING ? NO_CASE : NO_TICKET);
}

bool party_access_is_defendant_himself(const struct defendant_access_grant *s)
{
    return s->agent == NULL && s->defendant->participant->is_person;
}
