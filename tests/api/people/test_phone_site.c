/* Who signs in at the phone's pages: by identity number, which is kept as a hash alone, and nobody
 * of the staff; nor the reverse. */
#include "api/people/customer_app_routes.h"

#include "api/people/customer_app_handlers.h"
#include "api/socket_command_helpers.h"
#include "app/bank_fixture.h"
#include "app/people/password_check.h"
#include "app/record/lookup_hash.h"
#include "host/json_ref.h"

#define NUMBER   "37999919900506272X"
#define PASSWORD "a long password"

struct world {
    struct bank_fixture         f;
    struct customer_app_context site;
    struct page_authenticator   people;
};

static void add_account(struct world *w, const char *name, enum role role)
{
    struct account a = {.role = role, .person = "本人", .branch = "手机页面"};
    (void)snprintf(a.name, sizeof a.name, "%s", name);
    assert_ok(password_hash(BYTES_LIT(PASSWORD), a.password));
    assert_ok(db_begin(w->f.db));
    assert_ok(account_add(w->f.db, &a));
    assert_ok(db_commit(w->f.db));
}

static void name_of(const struct world *w, const char *number, char name[ACCOUNT_NAME_MAX + 1])
{
    uint8_t person[PERSON_HASH_SIZE];
    lookup_hash_person(&w->f.bank, bytes_str(number), person);
    text_to_hex(BYTES_OF(person), name);
}

static int set_up(void **state)
{
    struct world *w = calloc(1, sizeof *w);
    char          name[ACCOUNT_NAME_MAX + 1];
    fixture_init(&w->f);
    fixture_open_pool(&w->f);
    customer_app_context_init(&w->site, &w->f.bank);
    w->people = customer_app_authenticator(&w->site);
    name_of(w, NUMBER, name);
    add_account(w, name, ROLE_BORROWER);
    *state = w;
    return 0;
}

static int tear_down(void **state)
{
    struct world *w = *state;
    fixture_fini(&w->f);
    free(w);
    return 0;
}

static enum gz_err sign_in(struct world *w, const char *number, const char *password, int64_t at_s)
{
    DEFER(buf_fini) struct buf why = {0};
    DEFER(json_unref) json_t  *request =
        json_pack("{s:s, s:s}", "id_number", number, "password", password);
    struct account    who;
    const enum gz_err e =
        w->people.sign_in(w->people.ctx, request, (struct time){.s = at_s}, &who, &why);
    assert_true((e == GZ_OK) == (why.n == 0)); /* a refusal says why */
    struct page_call call = {0};
    if (e == GZ_OK) {
        assert_ok(w->people.load_account(w->people.ctx, who.id, &call));
        who = call.who;
    }
    return e;
}

static void his_number_and_password_let_him_in(void **state)
{
    struct world *w = *state;
    assert_ok(sign_in(w, NUMBER, PASSWORD, 100));
    assert_ok(sign_in(w, "37999919900506272x", PASSWORD, 100)); /* as phones type it */
    assert_err(sign_in(w, "379999199005062723", PASSWORD, 100), GZ_DENIED);
    assert_err(sign_in(w, "3799991990", PASSWORD, 100), GZ_MALFORMED);
    assert_err(sign_in(w, "", "", 100), GZ_MALFORMED);
}

static void guessing_is_slow(void **state)
{
    struct world *w = *state;
    for (int i = 0; i < LOG_IN_FREE; i++)
        assert_err(sign_in(w, NUMBER, "another password", 100), GZ_DENIED);
    assert_err(sign_in(w, NUMBER, PASSWORD, 100), GZ_BUSY);
    assert_ok(sign_in(w, NUMBER, PASSWORD, 102));
}

static void staff_and_borrowers_are_apart(void **state)
{
    DEFER(buf_fini) struct buf why = {0};
    struct world              *w = *state;
    struct account             who;
    char                       name[ACCOUNT_NAME_MAX + 1];
    name_of(w, NUMBER, name);
    DEFER(json_unref) json_t *request = json_pack("{s:s, s:s}", "user", name, "password", PASSWORD);
    assert_err(command_authenticate_user(w->f.db, request, (struct time){.s = 100}, &who, &why),
               GZ_DENIED);
    name_of(w, "379999199005062723", name);
    add_account(w, name, ROLE_OFFICER);
    assert_err(sign_in(w, "379999199005062723", PASSWORD, 100), GZ_DENIED);
    assert_ok(account_get(w->f.db, bytes_str(name), &who));
    assert_err(w->people.load_account(w->people.ctx, who.id, &(struct page_call){0}), GZ_MISSING);
}

static void an_unnamed_identity_check_opens_only_for_a_sole_defendant(void **)
{
    DEFER(json_unref) json_t            *item = json_pack("{ss}", "kind", "check");
    DEFER(json_unref) json_t            *suit = json_pack("{s[{}]}", "defendants");
    const struct customer_loan_with_suit p = {.served.suit = suit,
                                              .customer.id_number = BYTES_LIT(NUMBER)};
    assert_false(evidence_is_others_id_document(&p, item));
    json_array_append_new(json_object_get(suit, "defendants"), json_object());
    assert_true(evidence_is_others_id_document(&p, item));
}

int main(void)
{
#define TEST(name) cmocka_unit_test_setup_teardown(name, set_up, tear_down)
    const struct CMUnitTest tests[] = {
        TEST(his_number_and_password_let_him_in),
        TEST(guessing_is_slow),
        TEST(staff_and_borrowers_are_apart),
        cmocka_unit_test(an_unnamed_identity_check_opens_only_for_a_sole_defendant),
    };
    return cmocka_run_group_tests(tests, NULL, NULL) != 0;
}
