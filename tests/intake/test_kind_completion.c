/* What the program knows counts in every installation, and what a bank has changed stays. The first
 * argument is the folder of the vectors, from which the released kinds are found. */
#include "intake/kind_completion.h"

#include "catalog_fixture.h"
#include "intake/masked_text.h"

static const char *vectors;

static void assert_same_field(const struct kind_field *a, const struct kind_field *b)
{
    assert_true(bytes_eq(a->name, b->name) && bytes_eq(a->label, b->label));
    assert_true(a->type == b->type && a->mask == b->mask && a->store == b->store);
    assert_true(a->not_before == b->not_before && a->document == b->document);
    assert_int_equal(a->when_field, b->when_field);
    assert_true(bytes_eq(a->when_choices, b->when_choices));
    assert_int_equal(a->max, b->max);
    assert_int_equal(a->choices_n, b->choices_n);
}

/* The mappings of today name fields that a release did not have. */
static void released_kinds_become_those_of_today(void **)
{
    static const char *const             releases[] = {"f311646", "48cc470"};
    DEFER(catalog_close) struct catalog *today = NULL;
    DEFER(buf_fini) struct buf           why = {0};
    char                                 kinds[4096], mappings[4096];
    assert_ok(catalog_open_built_in(&today, &why));
    assert_ok(path_join(vectors, "../../data/mappings", mappings, sizeof mappings));
    for (size_t r = 0; r < COUNT_OF(releases); r++) {
        DEFER(catalog_close) struct catalog *c = NULL;
        (void)snprintf(kinds, sizeof kinds, "%s/../released/%s/kinds", vectors, releases[r]);
        assert_ok(catalog_open(kinds, mappings, &c, &why));
        assert_int_equal(catalog_count_kinds(c), catalog_count_kinds(today));
        for (size_t i = 0; i < catalog_count_kinds(today); i++) {
            const struct kind *new = catalog_kind_at(today, i), *old = catalog_kind(c, new->name);
            assert_int_equal(old->fields_n, new->fields_n);
            for (size_t k = 0; k < new->fields_n; k++)
                assert_same_field(&old->fields[k], &new->fields[k]);
        }
        const struct kind *repayment = catalog_kind(c, BYTES_LIT("loan.repayment"));
        assert_false(kind_field_named(repayment, BYTES_LIT("balance"))->required);
        assert_true(kind_field_named(repayment, BYTES_LIT("principal"))->required);
    }
}

#define HEAD(name)                                                                                 \
    "kind: " name "\nlabel: 本行\nlegal_ground: x\nlate_after: 60\nbasis: contract\n"              \
    "consent: none\nretention_days: 9\n"
#define NUMBER                                                                                     \
    "fields:\n"                                                                                    \
    "  - {name: contract_no, label: 号, type: text, max: 7, class: C2, mask: none, "               \
    "required: true}\n"
#define FIELD(rest) "  - {" rest ", class: C1, mask: none, required: false}\n"

static struct catalog *catalog_with(const char *name, const char *kind)
{
    DEFER(buf_fini) struct buf why = {0};
    struct catalog            *c = NULL;
    char                       mapping[256];
    (void)snprintf(mapping, sizeof mapping,
                   "kind: %s\nfile: m\nsource: test\ncharset: utf-8\nevent_number: e\n"
                   "matter: contract_no\ncolumns:\n  c: contract_no\n",
                   name);
    assert_ok(catalog_of(name, kind, mapping, &c, &why));
    return c;
}

static const struct kind_field *field_in(const struct catalog *c, const char *kind,
                                         const char *name)
{
    return kind_field_named(catalog_kind(c, bytes_str(kind)), bytes_str(name));
}

static void what_a_bank_has_changed_stays(void **)
{
    // clang-format off
    static const char own[] = HEAD("loan.contract") NUMBER
        FIELD("name: from, label: 起, type: date")
        FIELD("name: to, label: 止, type: date, not_before: from")
        FIELD("name: bank, label: 贷款人, type: text, max: 24500")
        FIELD("name: borrower.id_type, label: 证件, type: enum, choices: [军官证]")
        FIELD("name: repayment_method, label: 方式, type: text, max: 9");
    // clang-format on
    DEFER(catalog_close) struct catalog *c = catalog_with("loan.contract", own);
    const struct kind                   *k = catalog_kind(c, BYTES_LIT("loan.contract"));
    assert_true(k->retention_days == 9 && k->fields[0].max == 7 && k->fields[0].mask == MASK_NONE);
    for (size_t i = 1; i < k->fields_n; i++)
        assert_true(!k->fields[i].required && k->fields[i].when_field < 0);
    assert_ptr_equal(&k->fields[field_in(c, "loan.contract", "to")->not_before],
                     field_in(c, "loan.contract", "from"));
    const struct kind_field *type = field_in(c, "loan.contract", "borrower.id_type");
    assert_true(type->choices_n == 8 && bytes_eq(type->choices[0], BYTES_LIT("军官证")));
    assert_ptr_equal(&k->fields[field_in(c, "loan.contract", "borrower.id_number")->document],
                     type);
    assert_int_equal(field_in(c, "loan.contract", "repayment_method")->choices_n, 0);
    assert_true(bytes_eq(field_in(c, "loan.contract", "lender")->label, BYTES_LIT("lender")));
    assert_null(field_in(c, "loan.contract", "storage"));
    assert_int_equal(field_in(c, "evidence.correction", "value")->max, 24500);
    assert_true(field_in(c, "loan.drawdown", "amount")->required);
    assert_non_null(field_in(c, "loan.drawdown", "storage"));
}

static void a_length_of_its_own_stays(void **)
{
    DEFER(catalog_close) struct catalog *c = catalog_with(
        "case.scan",
        HEAD("case.scan") NUMBER FIELD("name: read.fields, label: 全, type: text, max: 300"));
    assert_int_equal(field_in(c, "case.scan", "read.fields")->max, 300);
}

static void a_kind_of_the_bank_gets_the_common_fields(void **)
{
    DEFER(catalog_close) struct catalog *c =
        catalog_with("bank.own", HEAD("bank.own") "common: true\n" NUMBER);
    assert_non_null(field_in(c, "bank.own", "corroboration"));
}

static void a_full_kind_opens_as_it_is(void **)
{
    DEFER(buf_fini) struct buf text = {0};
    assert_ok(buf_add_str(&text, HEAD("loan.contract") NUMBER));
    for (int i = 1; i < CATALOG_FIELDS_MAX; i++)
        assert_ok(buf_addf(&text, FIELD("name: f%d, label: 日, type: date"), i));
    assert_ok(buf_add_byte(&text, 0));
    DEFER(catalog_close) struct catalog *c = catalog_with("loan.contract", (const char *)text.p);
    assert_int_equal(catalog_kind(c, BYTES_LIT("loan.contract"))->fields_n, CATALOG_FIELDS_MAX);
}

int main(int argc, char **argv)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(released_kinds_become_those_of_today),
        cmocka_unit_test(what_a_bank_has_changed_stays),
        cmocka_unit_test(a_length_of_its_own_stays),
        cmocka_unit_test(a_kind_of_the_bank_gets_the_common_fields),
        cmocka_unit_test(a_full_kind_opens_as_it_is),
    };
    assert(argc == 2);
    vectors = argv[1];
    RUN_TESTS(tests);
}
