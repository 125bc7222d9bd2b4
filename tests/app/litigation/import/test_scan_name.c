/* Which contract, person and paper a scan's file name stands for. */
#include "app/litigation/import/scan_name.h"

#include "base/folded_number.h"
#include "check.h"

#define CARD "379999198704120115"

static enum gz_err is_known_contract(void *ctx, struct bytes text, bool *out)
{
    static const char *const   known[] = {"HT-1",     "HT-12",         "HT-12-3",
                                          "20250001", "借字2025第1号", "借字2025第1号补"};
    DEFER(buf_fini) struct buf folded = {0};
    (void)ctx;
    TRY(folded_number_add(text, &folded));
    *out = false;
    for (size_t i = 0; i < COUNT_OF(known); i++)
        *out |= bytes_eq(buf_bytes(&folded), bytes_str(known[i]));
    return GZ_OK;
}

static struct scan_name read_name(const char *path)
{
    struct scan_name name;
    assert_ok(scan_name_read(&(struct scan_name_query){path, {2026, 6, 1}, is_known_contract, NULL},
                             &name));
    return name;
}

static void a_name_gives_its_contract_person_and_paper(void **state)
{
    static const struct {
        const char     *path, *contract, *person;
        enum loan_paper paper;
    } cases[] = {{"HT-1.pdf", "HT-1", "", LOAN_PAPER_CONTRACT},
                 {"ht-12.PDF", "ht-12", "", LOAN_PAPER_CONTRACT},
                 {"HT-12-3.pdf", "HT-12-3", "", LOAN_PAPER_CONTRACT},
                 {"张三-20250001-抵押借款合同.pdf", "20250001", "", LOAN_PAPER_CONTRACT},
                 {"抵押贷款/HT-1_2.jpg", "HT-1", "", LOAN_PAPER_CONTRACT},
                 {"借字2025第1号补.pdf", "借字2025第1号补", "", LOAN_PAPER_CONTRACT},
                 {"HT-1/合同.pdf", "HT-1", "", LOAN_PAPER_CONTRACT},
                 {"保证合同/HT-1.pdf", "HT-1", "", LOAN_PAPER_GUARANTEE},
                 {"HT-1抵押担保合同.pdf", "HT-1", "", LOAN_PAPER_SECURITY},
                 {"HT-1保证人身份证.jpg", "HT-1", "", LOAN_PAPER_IDENTITY},
                 {"HT-1/" CARD ".jpg", "HT-1", CARD, LOAN_PAPER_IDENTITY},
                 {"HT-1-" CARD "身份证.jpg", "HT-1", CARD, LOAN_PAPER_IDENTITY},
                 {"孙立峰" CARD "-2.jpg", "", CARD, LOAN_PAPER_IDENTITY}};
    (void)state;
    for (size_t i = 0; i < COUNT_OF(cases); i++) {
        const struct scan_name name = read_name(cases[i].path);
        if (name.unusable_because != NULL || name.paper != cases[i].paper ||
            !bytes_eq(name.contract_no, bytes_str(cases[i].contract)) ||
            !bytes_eq(name.person, bytes_str(cases[i].person)))
            fail_msg("%s", cases[i].path);
    }
}

static void a_doubtful_name_is_not_used(void **state)
{
    static const char *const paths[] = {"HT-13.pdf",
                                        "借字2025第1号-2.pdf",
                                        "HT-1-2.pdf",
                                        "XHT-1.pdf",
                                        "2025000123.pdf",
                                        "HT-12_3.jpg",
                                        "HT-1、HT-12.pdf",
                                        "HT-1催收函.pdf",
                                        "HT-1/IMG_1.jpg",
                                        "HT-1_" CARD ".jpg",
                                        "",
                                        ".pdf"};
    (void)state;
    for (size_t i = 0; i < COUNT_OF(paths); i++)
        if (read_name(paths[i]).unusable_because == NULL) fail_msg("%s", paths[i]);
    assert_int_equal(read_name("A-20250001.pdf").contract_no.n, 0);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_name_gives_its_contract_person_and_paper),
        cmocka_unit_test(a_doubtful_name_is_not_used),
    };
    RUN_TESTS(tests);
}
