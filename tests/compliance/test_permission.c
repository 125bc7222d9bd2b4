/* The permission table against the published questions about today's acts and roles, and what those
 * leave open. */
#include "compliance/permission.h"

#include <jansson.h>
#include <stdio.h>

#include "check.h"

enum { QUESTIONS_LEAST = 25 };

static const char  house[] = "示范银行云汀分行";
static const char *folder;

static const char *text_of(const json_t *object, const char *name)
{
    const char *text = json_string_value(json_object_get(object, name));
    return text == NULL ? "" : text;
}

/* Accounts have names there, and numbers here. */
static int64_t account_named(const char *name)
{
    uint32_t n = 0;
    for (const char *c = name; *c != 0; c++) n = n * 31 + (uint8_t)*c;
    return n;
}

static struct permit permit_in(const json_t *question)
{
    const json_t *who = json_object_get(question, "who");
    const char   *role = text_of(who, "role");
    struct permit p = {.act = ACT_NONE + 1,
                       .account = account_named(text_of(who, "account")),
                       .house = bytes_str(house)};
    if (strcmp(role, "customer") == 0) role = "borrower";
    while (strcmp(permission_of(p.act)->name, text_of(question, "act")) != 0) p.act++;
    while (p.role < ROLES && strcmp(role_name(p.role), role) != 0) p.role++;
    assert_true(p.role < ROLES);
    (void)snprintf(p.unit, sizeof p.unit, "%s", text_of(who, "unit"));
    return p;
}

/* Training, reason and code are not asked for. They come behind all that is, so whoever is refused
 * for one of them has passed here. */
static enum verdict verdict_in(const json_t *question)
{
    const char *refused = text_of(json_object_get(question, "answer"), "refused");
    if (strcmp(refused, "role") == 0) return VERDICT_ROLE;
    if (strcmp(refused, "reach") == 0) return VERDICT_REACH;
    return strcmp(refused, "same_person") == 0 ? VERDICT_SAME_PERSON : VERDICT_ALLOWED;
}

static void ask_question(const json_t *question)
{
    const struct permit p = permit_in(question);
    const json_t       *said = json_object_get(question, "thing");
    const enum act      other = permission_of(p.act)->other_than;
    struct thing        thing = {.unit = bytes_str(text_of(said, "unit")),
                                 .owner = account_named(text_of(said, "owner"))};
    if (other != ACT_NONE)
        thing.did =
            account_named(text_of(json_object_get(said, "did"), permission_of(other)->name));
    if (permit_ask(&p, said == NULL ? NULL : &thing) != verdict_in(question))
        fail_msg("%s", text_of(question, "about"));
}

static void the_published_questions_agree(void **state)
{
    char    path[4096];
    size_t  n = 0;
    json_t *question;
    (void)state;
    (void)snprintf(path, sizeof path, "%s/permissions.jsonl", folder);
    FILE *file = fopen(path, "re");
    assert_non_null(file);
    for (; (question = json_loadf(file, JSON_DISABLE_EOF_CHECK, NULL)) != NULL; n++) {
        ask_question(question);
        json_decref(question);
    }
    assert_int_equal(fclose(file), 0);
    assert_true(n >= QUESTIONS_LEAST);
}

static void a_thing_may_name_its_own_house(void **state)
{
    struct permit p = {
        .act = ACT_SUIT_READ, .role = ROLE_OFFICER, .unit = "云汀分行", .house = bytes_str(house)};
    struct thing loan = {.house = BYTES_LIT("示范银行临海分行"), .unit = BYTES_LIT("青棠支行")};
    (void)state;
    assert_false(permit_reaches(&p, &loan));
    (void)snprintf(p.unit, sizeof p.unit, "临海分行");
    assert_true(permit_reaches(&p, &loan));
    p.unit[0] = 0; /* which ends every name */
    assert_false(permit_reaches(&p, &loan));
    loan.is_of_all_units = true;
    assert_true(permit_reaches(&p, &loan));
}

static void no_account_has_the_role_of_a_program(void **state)
{
    enum role role = ROLE_NOBODY;
    (void)state;
    assert_ok(role_of_account("judge", &role));
    assert_int_equal(role, ROLE_JUDGE);
    assert_err(role_of_account("robot", &role), GZ_MALFORMED);
    assert_err(role_of_account("party", &role), GZ_MALFORMED);
    assert_err(role_of_account("nobody", &role), GZ_MALFORMED);
    assert_false(permission_names(ACT_OPEN, (enum role)40));
}

static void no_act_borrows_the_refusal_of_another(void **state)
{
    (void)state;
    for (enum act a = ACT_NONE + 1; a < ACTS; a++)
        for (enum act b = ACT_NONE + 1; b < a && permission_of(a)->refusal != NULL; b++)
            assert_string_not_equal(permission_refusal(a), permission_refusal(b));
    assert_non_null(strstr(permission_refusal(ACT_SUIT_DROP), "放弃"));
}

int main(int argc, char **argv)
{
    const struct CMUnitTest tests[] = {cmocka_unit_test(no_act_borrows_the_refusal_of_another),
                                       cmocka_unit_test(the_published_questions_agree),
                                       cmocka_unit_test(a_thing_may_name_its_own_house),
                                       cmocka_unit_test(no_account_has_the_role_of_a_program)};
    folder = argc > 1 ? argv[1] : "tests/vectors";
    RUN_TESTS(tests);
}
