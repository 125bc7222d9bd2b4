#include "app/loan/ledger_conflict.h"

#include <stdio.h>

#include "app/loan/party_classification.h"
#include "app/record/entered_source.h"
#include "base/beijing.h"
#include "base/folded_number.h"
#include "host/json_ref.h"
#include "host/json_type_conversions.h"
#include "litigation/person_identity.h"

/* --- comparing persons with the ledger -------------------------------------------------------- */

static struct person_identity identity_in(const struct loan_facts     *f,
                                          const struct voucher_record *r)
{
    static const char *const fields[][3] = {
        {"borrower.name", "borrower.id_number", "borrower.credit_code"},
        {"name", "id_number", "credit_code"},
        {"party.name", "party.id_number", "party.id_number"}};
    const size_t row = bytes_eq(r->kind, BYTES_LIT("loan.contract")) ? 0
                       : bytes_eq(r->kind, BYTES_LIT("loan.party"))  ? 1
                                                                     : 2;
    return (struct person_identity){loan_field_value(f, r, fields[row][0]),
                                    loan_field_value(f, r, fields[row][1]),
                                    loan_field_value(f, r, fields[row][2])};
}

/* A doubt makes nobody another borrower, unless the record does not even name him. */
static bool may_be_party(const json_t *in_ledger, struct person_identity who)
{
    const enum person_match match = person_identity_compare(
        who, (struct person_identity){json_member_bytes(in_ledger, "name"),
                                      json_member_bytes(in_ledger, "id_number"),
                                      json_member_bytes(in_ledger, "credit_code")});
    return match == PERSONS_SAME || (match == PERSONS_UNKNOWN && who.name.n > 0);
}

/* `role` is NULL for any party. */
static bool ledger_names(const struct ledger_conflict *c, const char *role,
                         const struct voucher_record *r)
{
    JSON_EACH(party, c->parties)
        if ((role == NULL || json_member_is(party, "role", role)) &&
            may_be_party(party, identity_in(c->facts, r)))
            return true;
    return false;
}

static bool is_borrowers_party_record(const struct loan_facts *f, const struct voucher_record *r)
{
    static const char *const roles[] = {"企业", "小微企业", "个体工商户", "小微企业主",
                                        "共同借款人"};
    if (!record_is_current_and_of_kind(f, r, "loan.party")) return false;
    for (size_t i = 0; i < COUNT_OF(roles); i++)
        if (bytes_eq(loan_field_value(f, r, "role"), bytes_str(roles[i]))) return true;
    return false;
}

/* A contract names one borrower. The others have party records. */
static bool has_co_borrower_in_ledger(const struct ledger_conflict *c)
{
    LOAN_RECORD_EACH(r, c->facts)
        if (record_is_current_and_of_kind(c->facts, r, "loan.party") &&
            bytes_eq(loan_field_value(c->facts, r, "role"), BYTES_LIT("共同借款人")) &&
            ledger_names(c, "borrower", r))
            return true;
    return false;
}

/* A borrower's party record may arrive before his contract, and speaks for it until then. */
static bool is_borrower_known_otherwise(const struct ledger_conflict *c)
{
    LOAN_RECORD_EACH(r, c->facts)
        if (record_is_current_and_of_kind(c->facts, r, "loan.contract") ||
            (is_borrowers_party_record(c->facts, r) && ledger_names(c, "borrower", r)))
            return true;
    return false;
}

static bool names_other_borrower(const struct ledger_conflict *c, const struct voucher_record *r)
{
    if (record_is_current_and_of_kind(c->facts, r, "loan.contract"))
        return !ledger_names(c, "borrower", r) && !has_co_borrower_in_ledger(c);
    return is_borrowers_party_record(c->facts, r) &&
           !bytes_eq(r->source, BYTES_LIT(ENTERED_SOURCE)) &&
           !bytes_eq(loan_field_value(c->facts, r, "role"), BYTES_LIT("共同借款人")) &&
           !is_borrower_known_otherwise(c);
}

/* --- the reviewer's answers ------------------------------------------------------------------- */

/* Stored answers have these keys. */
struct question_key {
    char text[128];
};

static struct question_key key_of(const char *front, struct bytes number)
{
    DEFER(buf_fini) struct buf folded = {0};
    struct question_key        key;
    if (folded_number_add(number, &folded) == GZ_OK && folded.n > 0) number = buf_bytes(&folded);
    (void)snprintf(key.text, sizeof key.text, "%s:%.*s", front, (int)number.n,
                   number.n == 0 ? "" : (const char *)number.p);
    return key;
}

static struct question_key borrower_key(const struct loan_facts *f, const struct voucher_record *r)
{
    const struct person_identity who = identity_in(f, r);
    return key_of("borrower", who.id_number.n > 0 ? who.id_number : who.credit_code);
}

static enum ledger_assignment answer_to(const struct ledger_conflict *c, struct question_key key)
{
    const json_t *answer = json_object_get(c->answers, key.text);
    if (!json_is_boolean(answer)) return ASSIGNED_NOT_YET;
    return json_is_true(answer) ? ASSIGNED_TO_CASE : ASSIGNED_ELSEWHERE;
}

static bool is_strangers(const struct ledger_conflict *c, const struct voucher_record *r)
{
    return names_other_borrower(c, r) &&
           answer_to(c, borrower_key(c->facts, r)) != ASSIGNED_TO_CASE;
}

/* Only an answer from the reviewer's page counts, and no correction of it. */
struct ledger_conflict ledger_conflict_find(const struct loan_facts *f)
{
    struct ledger_conflict c = {.facts = f};
    LOAN_RECORD_EACH(r, f) {
        if (!record_is_current_and_of_kind(f, r, LEDGER_KIND)) continue;
        DEFER(json_unref) json_t *parties = json_parse(loan_field_value(f, r, "parties"));
        const struct bytes        answers = voucher_recorded(r, BYTES_LIT("assignment"));
        if (c.parties == NULL) c.parties = json_array();
        (void)json_array_extend(c.parties, parties);
        if (answers.n == 0 || !bytes_eq(r->source, BYTES_LIT(ENTERED_SOURCE))) continue;
        json_decref(c.answers);
        c.answers = json_parse(answers);
    }
    if (json_array_size(c.parties) == 0) return c;
    LOAN_RECORD_EACH(r, f)
        if (c.stranger == NULL && is_strangers(&c, r)) c.stranger = r;
    return c;
}

void ledger_conflict_fini(struct ledger_conflict *c)
{
    json_decref(c->parties);
    json_decref(c->answers);
}

static bool is_about_the_debt(const struct voucher_record *r)
{
    return bytes_starts(r->kind, BYTES_LIT("loan."));
}

/* What the case's own contract brought with it stays, such as a guarantor who was not sued. */
static bool came_with_own_contract(const struct ledger_conflict *c, const struct voucher_record *r)
{
    bool has_own_contract = false;
    if (is_borrowers_party_record(c->facts, r)) return false;
    LOAN_RECORD_EACH(other, c->facts) {
        if (other == c->stranger) break;
        has_own_contract |= record_is_current_and_of_kind(c->facts, other, "loan.contract");
    }
    return has_own_contract && r->seq < c->stranger->seq;
}

/* The case's borrower may have guaranteed the other loan. That makes him no guarantor here. */
static bool names_party_of_case(const struct ledger_conflict *c, const struct voucher_record *r)
{
    const bool is_party = bytes_eq(r->kind, BYTES_LIT("loan.party"));
    return ledger_names(c, is_party ? party_role_and_type_of(c->facts, r).role : NULL, r);
}

/* Another record without a loan note is the case's only if it names one of the case's parties, or
 * if staff have entered it on the case's page. */
bool ledger_conflict_excludes(const struct ledger_conflict *c, const struct voucher_record *r)
{
    if (c->stranger == NULL || !is_about_the_debt(r)) return false;
    if (bytes_eq(r->kind, BYTES_LIT("loan.contract"))) return is_strangers(c, r);
    const struct bytes note = loan_field_value(c->facts, r, "note_no");
    if (note.n > 0) return answer_to(c, key_of("note", note)) != ASSIGNED_TO_CASE;
    return !names_party_of_case(c, r) && !bytes_eq(r->source, BYTES_LIT(ENTERED_SOURCE)) &&
           !came_with_own_contract(c, r);
}

/* --- the questions ---------------------------------------------------------------------------- */

static void add_question(const struct ledger_conflict *c, struct question_key key,
                         struct bytes subject, struct memory_pool *pool,
                         struct ledger_questions *list)
{
    POOL_EACH(known, *list)
        if (strcmp(known->key, key.text) == 0) return;
    const struct ledger_question q = {
        pool_copy_string(pool, bytes_str(key.text)), pool_copy_string(pool, subject),
        bytes_starts(bytes_str(key.text), BYTES_LIT("note:")), answer_to(c, key)};
    list->is_open |= q.answer == ASSIGNED_NOT_YET && c->stranger != NULL;
    POOL_APPEND(pool, *list, &q);
}

struct ledger_questions ledger_conflict_questions(const struct loan_facts *f,
                                                  struct memory_pool      *pool)
{
    DEFER(ledger_conflict_fini) struct ledger_conflict c = ledger_conflict_find(f);
    struct ledger_questions                            list = {0};
    int64_t                                            since_ms = 0;
    if (json_array_size(c.parties) == 0) return list;
    LOAN_RECORD_EACH(r, f) {
        const bool is_other = names_other_borrower(&c, r);
        if (list.n == 0 && (is_other || bytes_eq(r->kind, BYTES_LIT(LEDGER_KIND))))
            since_ms = r->received_ms;
        if (is_other) add_question(&c, borrower_key(f, r), identity_in(f, r).name, pool, &list);
    }
    if (list.n == 0) return list;
    LOAN_RECORD_EACH(r, f) {
        const struct bytes note = loan_field_value(f, r, "note_no");
        if (is_about_the_debt(r) && note.n > 0)
            add_question(&c, key_of("note", note), note, pool, &list);
    }
    list.since = date_in_beijing((struct time){.s = since_ms / 1000});
    return list;
}
