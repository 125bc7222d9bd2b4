/* Who has a part in a loan: by what its records say after their corrections. */
#include "app/litigation/suit/loan_parties.h"

#include "app/bank_fixture.h"
#include "app/record/lookup_hash.h"

#define OWNER     "379999198307262646"
#define GUARANTOR "379999196504102650"
#define ANOTHER   "379999199005062723"

#define FIELD(n, t) {.name = BYTES_LIT(n), .label = BYTES_LIT(n), .text = BYTES_LIT(t)}
static struct voucher_field owner[] = {FIELD("role", "小微企业"), FIELD("id_number", OWNER)};
static struct voucher_field guarantor[] = {FIELD("role", "保证人"), FIELD("id_number", ANOTHER)};
static struct voucher_field mended[] = {FIELD("role", "保证人"), FIELD("id_number", GUARANTOR)};
static struct voucher_field firm[] = {FIELD("role", "抵押人")};

#define PARTY(number, list, by, of)                                                                \
    {.id = BYTES_LIT(number),                                                                      \
     .kind = BYTES_LIT("loan.party"),                                                              \
     .corrected_by = BYTES_LIT(by),                                                                \
     .corrects = BYTES_LIT(of),                                                                    \
     .fields_n = COUNT_OF(list),                                                                   \
     .fields = (list)}
/* Of the owner a telephone was corrected, of the guarantor all. */
static const struct voucher_record records[] = {
    PARTY("1", owner, "5", ""), PARTY("2", guarantor, "3", ""), PARTY("3", mended, "", "2"),
    PARTY("4", firm, "", "")};
static const struct loan_facts facts = {
    .rows = {.records_n = COUNT_OF(records), .records = records}};

static struct bank_fixture f;

static bool find_loans(const char *number, enum loan_participant_role *role)
{
    uint8_t                                          hash[PERSON_HASH_SIZE];
    DEFER(loan_customers_fini) struct loan_customers customers = {0};
    lookup_hash_person(&f.bank, bytes_str(number), hash);
    assert_ok(loan_customers_read(&f.bank, f.db, &facts, &customers));
    const struct person_role_in_loan *p = loan_customers_find(&f.bank, &customers, hash);
    if (p == NULL) return false;
    *role = p->role;
    return true;
}

static void each_has_his_part(void **)
{
    enum loan_participant_role role;
    assert_true(find_loans(OWNER, &role) && role == PERSON_OWNER);
    assert_true(find_loans(GUARANTOR, &role) && role == PERSON_GUARANTOR);
}

/* The first record had named the wrong person. */
static void who_was_named_by_mistake_has_none(void **)
{
    enum loan_participant_role role;
    assert_false(find_loans(ANOTHER, &role));
    assert_false(find_loans("", &role));
}

static int set_up(void **)
{
    fixture_init(&f);
    return 0;
}

static int tear_down(void **)
{
    fixture_fini(&f);
    return 0;
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(each_has_his_part),
        cmocka_unit_test(who_was_named_by_mistake_has_none),
    };
    return cmocka_run_group_tests(tests, set_up, tear_down) != 0;
}
