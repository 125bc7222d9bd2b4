/* Keeping opened records changes no result. */
#include "app/loan/opened_rows.h"

#include "sources_fixture.h"
#include "store/evidence/matter.h"

#define EVENT(name) ((struct sent){"core", name, "HT-1"})

struct printed_loan {
    char        text[8192];
    struct hash last;
};

static void print_text(struct printed_loan *p, struct bytes text)
{
    assert_true(strlen(p->text) + text.n < sizeof p->text);
    if (text.n > 0) memcpy(p->text + strlen(p->text), text.p, text.n);
}

static enum gz_err print_row(void *ctx, const struct issued_row *row)
{
    struct printed_loan *p = ctx;
    const uint8_t        numbers[] = {'0' + row->seq, '0' + row->note};
    const struct bytes   head[] = {BYTES_OF(numbers),   row->kind_label,      row->corrects,
                                   row->corrected_name, row->corrected_label, row->corrected_by};
    for (size_t i = 0; i < COUNT_OF(head); i++) print_text(p, head[i]);
    for (size_t i = 0; i < row->values_n; i++) {
        print_text(p, row->values[i].name);
        print_text(p, row->values[i].label);
        print_text(p, row->values[i].text);
    }
    p->last = row->found->head.fingerprint;
    return GZ_OK;
}

static enum gz_err print_loan(struct installed_bank *b, bool masked, struct printed_loan *out)
{
    const struct voucher_query q = {true, BYTES_LIT("HT-1"), .masked = masked,
                                    .until_seq = UINT64_MAX};
    struct voucher_summary     summary;
    const char                *why;
    *out = (struct printed_loan){0};
    return issue_voucher(&b->f.bank, b->f.db, &q, print_row, out, &summary, &why);
}

static void kept_rows_equal_fresh_ones_after_new_records(void **state)
{
    struct installed_bank *b = *state;
    struct printed_loan    kept, fresh;
    ACCEPTED(send_contract(b, EVENT("C1"), LIN, "青棠支行"));
    ACCEPTED(send_repayment(b, EVENT("R1"), "J1"));
    {
        KEEP_OPENED_ROWS;
        assert_ok(print_loan(b, false, &kept));
        ACCEPTED(send_repayment(b, EVENT("R2"), "J2"));
        ACCEPTED(send_correction(b, EVENT("K1"), "C1", "rate", "3.7"));
        assert_ok(print_loan(b, false, &kept));
        assert_non_null(opened_row_find(kept.last));
        assert_ok(print_loan(b, false, &kept));
    }
    assert_ok(print_loan(b, false, &fresh));
    assert_null(opened_row_find(kept.last));
    assert_string_equal(kept.text, fresh.text);
}

static void masking_and_destruction_apply_to_a_kept_loan(void **state)
{
    struct installed_bank *b = *state;
    struct printed_loan    p;
    const struct matter    erased = {.id = 1, .wrapped_key_n = MATTER_ERASED_SIZE};
    ACCEPTED(send_contract(b, EVENT("C1"), LIN, "青棠支行"));
    KEEP_OPENED_ROWS;
    for (int round = 0; round < 3; round++) {
        assert_ok(print_loan(b, round != 1, &p));
        assert_int_equal(strstr(p.text, LIN) != NULL, round == 1);
    }
    assert_ok(db_begin(b->f.db));
    assert_ok(matter_set_key(b->f.db, &erased));
    assert_ok(db_commit(b->f.db));
    assert_err(print_loan(b, false, &p), GZ_ERASED);
}

int main(int argc, char **argv)
{
    const struct CMUnitTest tests[] = {
        INSTALLED_TEST(kept_rows_equal_fresh_ones_after_new_records),
        INSTALLED_TEST(masking_and_destruction_apply_to_a_kept_loan),
    };
    assert(argc > 1);
    (void)snprintf(installed_data, sizeof installed_data, "%s/../../data", argv[1]);
    RUN_TESTS(tests);
}
