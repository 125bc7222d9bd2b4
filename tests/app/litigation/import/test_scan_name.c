/* Which contract, person and paper a scan's file name stands for. */
#include "app/litigation/import/scan_name.h"

#include "app/loan/paper_name.h"
#include "base/folded_number.h"
#include "check.h"

#define CARD "379999198704120115"

static enum gz_err is_known_contract(void *, struct bytes text, bool *out)
{
    static const char *const   known[] = {"HT-1",     "HT-12",         "HT-12-3",
                                          "20250001", "借字2025第1号", "借字2025第1号补"};
    DEFER(buf_fini) struct buf folded = {0};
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

static struct paper_path path_of(const char *text)
{
    static const struct bytes parties[] = {BYTES_LIT("张三"), BYTES_LIT("孙立峰")};
    const struct scan_name    name = read_name(text);
    return (struct paper_path){bytes_str(text), name.contract_no, name.person,
                               parties[0],      parties,          .parties_n = COUNT_OF(parties)};
}

static enum loan_paper paper_of(const char *text)
{
    const struct paper_path path = path_of(text);
    return read_name(text).unusable_because != NULL ? LOAN_PAPERS : paper_name_read(&path).paper;
}

static void a_name_gives_its_contract_person_and_paper(void **)
{
    static const struct {
        const char     *path, *contract, *person;
        enum loan_paper paper;
    } cases[] = {
        {"HT-1.pdf", "HT-1", "", LOAN_PAPER_CONTRACT},
        {"ht-12.PDF", "ht-12", "", LOAN_PAPER_CONTRACT},
        {"HT-12-3.pdf", "HT-12-3", "", LOAN_PAPER_CONTRACT},
        {"张三-20250001-抵押借款合同.pdf", "20250001", "", LOAN_PAPER_CONTRACT},
        {"抵押贷款/HT-1_2.jpg", "HT-1", "", LOAN_PAPER_CONTRACT},
        {"借字2025第1号补.pdf", "借字2025第1号补", "", LOAN_PAPER_CONTRACT},
        {"HT-1/合同.pdf", "HT-1", "", LOAN_PAPER_CONTRACT},
        {"20250001/借据/IMG_20250315_1.jpg", "20250001", "", LOAN_PAPER_NOTE},
        {"HT-1.zip/借款合同.pdf", "HT-1", "", LOAN_PAPER_CONTRACT},
        {"HT-1/借款合同/IMG_01.jpg", "HT-1", "", LOAN_PAPER_CONTRACT},
        {"青棠支行.zip/2026年第一批影像/HT-1.pdf", "HT-1", "", LOAN_PAPER_CONTRACT},
        {"HT-12等两户.zip/HT-1个人借款合同（第十二页）.jpg", "HT-1", "", LOAN_PAPER_CONTRACT},
        {"太和支行影像.zip/HT-1借据.pdf", "HT-1", "", LOAN_PAPER_NOTE},
        {"王经理/HT-1张三/借据JJ-7001.pdf", "HT-1", "", LOAN_PAPER_NOTE},
        {"HT-1/保证合同/孙立峰.pdf", "HT-1", "", LOAN_PAPER_GUARANTEE},
        {"HT-1_抵押合同及登记证明.pdf", "HT-1", "", LOAN_PAPER_SECURITY},
        {"保证合同/HT-1.pdf", "HT-1", "", LOAN_PAPER_GUARANTEE},
        {"HT-1抵押担保合同.pdf", "HT-1", "", LOAN_PAPER_SECURITY},
        {"HT-1保证人身份证.jpg", "HT-1", "", LOAN_PAPER_IDENTITY},
        {"HT-1/" CARD ".jpg", "HT-1", CARD, LOAN_PAPER_IDENTITY},
        {"HT-1-" CARD "身份证.jpg", "HT-1", CARD, LOAN_PAPER_IDENTITY},
        {"孙立峰" CARD "-2.jpg", "", CARD, LOAN_PAPER_IDENTITY}};
    for (size_t i = 0; i < COUNT_OF(cases); i++) {
        const struct scan_name name = read_name(cases[i].path);
        if (paper_of(cases[i].path) != cases[i].paper ||
            !bytes_eq(name.contract_no, bytes_str(cases[i].contract)) ||
            !bytes_eq(name.person, bytes_str(cases[i].person)))
            fail_msg("%s", cases[i].path);
    }
}

static void a_doubtful_name_is_not_used(void **)
{
    static const char *const paths[] = {"HT-13.pdf",
                                        "借字2025第1号-2.pdf",
                                        "HT-1-2.pdf",
                                        "XHT-1.pdf",
                                        "2025000123.pdf",
                                        "HT-12_3.jpg",
                                        "HT-1、HT-12.pdf",
                                        "HT-1催收函.pdf",
                                        "20250001/20240099借款合同.pdf",
                                        "HT-1不良贷款责任认定书.pdf",
                                        "HT-1配偶身份证.pdf",
                                        "HT-1李四身份证.pdf",
                                        "HT-1借款合同审批表.pdf",
                                        "HT-1借款合同及借据.pdf",
                                        "HT-1购房发票.pdf",
                                        "HT-1购房合同.pdf",
                                        "HT-1贷款资料.pdf",
                                        "HT-1孙立峰.pdf",
                                        "HT-1_JJ7001.pdf",
                                        "HT-1_memo.pdf",
                                        "HT-1/抵押/合同.pdf",
                                        "HT-1/配偶/身份证.jpg",
                                        "律师意见/HT-1.pdf",
                                        "律师意见.zip/HT-1.pdf",
                                        "作废.zip/HT-1借款合同.pdf",
                                        "作废/HT-1/借款合同.pdf",
                                        "青棠支行作废.zip/HT-1借款合同.pdf",
                                        "作废-青棠支行.zip/HT-1借款合同.pdf",
                                        "征信报告/379999198704120115.pdf",
                                        "HT-1/借款合同/379999198704120115.jpg",
                                        "HT-1/IMG_1.jpg",
                                        "HT-1_" CARD ".jpg",
                                        "",
                                        ".pdf"};
    for (size_t i = 0; i < COUNT_OF(paths); i++)
        if (paper_of(paths[i]) != LOAN_PAPERS) fail_msg("%s", paths[i]);
    assert_int_equal(read_name("A-20250001.pdf").contract_no.n, 0);
}

static void a_path_has_a_common_and_a_stored_name(void **)
{
    static const char *const cases[][3] = {
        {"影像.zip/HT-1张三律师意见第2页.pdf", "律师意见", "HT-1张三律师意见第2页.pdf"},
        {"HT-12.zip/律师意见.pdf", "律师意见", "HT-12/律师意见.pdf"},
        {"第2批.zip/扫描件/配偶/HT-1.jpg", "配偶", "扫描件/配偶/HT-1.jpg"}};
    for (size_t i = 0; i < COUNT_OF(cases); i++) {
        DEFER(buf_fini) struct buf common = {0}, stored = {0};
        const struct paper_path    path = path_of(cases[i][0]);
        assert_ok(paper_name_add_common(&path, &common));
        assert_ok(paper_name_add_stored(&path, &stored));
        if (!bytes_eq(buf_bytes(&common), bytes_str(cases[i][1])) ||
            !bytes_eq(buf_bytes(&stored), bytes_str(cases[i][2])))
            fail_msg("%s", cases[i][0]);
    }
}

static void a_strange_folder_around_a_clear_name_is_named(void **)
{
    static const struct {
        const char     *path, *folder;
        enum loan_paper paper;
    } cases[] = {{"待起诉/HT-1/借款合同.pdf", "待起诉/", LOAN_PAPER_CONTRACT},
                 {"扫描件汇总.zip/HT-1/张三身份证.jpg", "扫描件汇总.zip/", LOAN_PAPER_IDENTITY},
                 {"法务部/待起诉/HT-1合同.pdf", "法务部/待起诉/", LOAN_PAPER_CONTRACT},
                 {"待起诉/保证合同/HT-1合同.pdf", "待起诉/", LOAN_PAPER_GUARANTEE},
                 {"保证合同草稿/HT-1/合同.pdf", "", LOAN_PAPERS},
                 {"待起诉/HT-1/律师意见.pdf", "", LOAN_PAPERS},
                 {"待起诉/HT-1/配偶/身份证.jpg", "", LOAN_PAPERS},
                 {"律师意见/HT-1.pdf", "", LOAN_PAPERS}};
    for (size_t i = 0; i < COUNT_OF(cases); i++) {
        const struct paper_path path = path_of(cases[i].path);
        const struct paper_name name = paper_name_read(&path);
        if (name.paper != LOAN_PAPERS || name.paper_in_folder != cases[i].paper ||
            !bytes_eq(name.folder, bytes_str(cases[i].folder)))
            fail_msg("%s", cases[i].path);
    }
}

static void a_further_paper_keeps_its_name(void **)
{
    static const char *const cases[][2] = {{"待起诉/HT-1/催收通知书.pdf", "催收通知书"},
                                           {"HT-1_股东会决议第2页.jpg", "股东会决议"},
                                           {"展期协议-HT-1 (2).jpg", "展期协议"},
                                           {"HT-1/2025年3月催收函.pdf", "2025年3月催收函"},
                                           {"HT-1/催收函（第二次）第1页.jpg", "催收函（第二次）"},
                                           {"HT-1/张三送达地址确认书.pdf", "张三送达地址确认书"},
                                           {"HT-1/共同还款承诺书/IMG_01.jpg", "共同还款承诺书"},
                                           {"HT-1催收回执/1.jpg", "催收回执"},
                                           {"法务部/HT-1/IMG_01.jpg", ""},
                                           {"法务部/IMG_01.jpg", ""},
                                           {"", ""}};
    for (size_t i = 0; i < COUNT_OF(cases); i++) {
        const struct paper_path path = path_of(cases[i][0]);
        if (!bytes_eq(paper_name_title(&path), bytes_str(cases[i][1]))) fail_msg("%s", cases[i][0]);
        assert_int_equal(paper_of(cases[i][0]), LOAN_PAPERS);
    }
}

static void pages_are_ordered_by_their_names(void **)
{
    static const char *const pairs[][2] = {{"合同第2页.jpg", "合同第10页.jpg"},
                                           {"合同第九页.jpg", "合同第十页.jpg"},
                                           {"合同第十二页.jpg", "合同第二十页.jpg"},
                                           {"合同.jpg", "合同 (2).jpg"},
                                           {"身份证正面.jpg", "身份证反面.jpg"},
                                           {"补传/HT-1/合同1.jpg", "合同2.jpg"},
                                           {"合同首页.jpg", "合同第2页.jpg"},
                                           {"合同封面.jpg", "合同首页.jpg"},
                                           {"合同第2页.jpg", "合同盖章页.jpg"},
                                           {"合同第2页.jpg", "合同第03页.jpg"},
                                           {"HT-1_9.jpg", "HT-1_10.jpg"},
                                           {"HT-7借款合同/5.pdf", "HT-7借款合同(2)/1.pdf"},
                                           {"HT-7借款合同/5.pdf", "HT-7借款合同 (1)/1.pdf"},
                                           {"合同（2）/9.pdf", "合同（10）/1.pdf"},
                                           {"HT-7/合同/3.jpg", "HT-7(2)/合同/1.jpg"},
                                           {"合同1-9.jpg", "合同2-1.jpg"},
                                           {"HT-1/抵押合同/2.jpg", "HT-1/他项权证/1.jpg"}};
    for (size_t i = 0; i < COUNT_OF(pairs); i++)
        if (paper_name_compare(bytes_str(pairs[i][0]), bytes_str(pairs[i][1])) >= 0)
            fail_msg("%s", pairs[i][0]);
    assert_true(paper_name_ends_alike(BYTES_LIT("影像/HT-1.pdf"), BYTES_LIT("HT-1.pdf")));
    assert_true(paper_name_ends_alike(BYTES_LIT("HT-1.jpg"), BYTES_LIT("HT-1.pdf")));
    assert_false(paper_name_ends_alike(BYTES_LIT("甲/1.jpg"), BYTES_LIT("乙/1.jpg")));
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_name_gives_its_contract_person_and_paper),
        cmocka_unit_test(a_doubtful_name_is_not_used),
        cmocka_unit_test(a_path_has_a_common_and_a_stored_name),
        cmocka_unit_test(a_strange_folder_around_a_clear_name_is_named),
        cmocka_unit_test(a_further_paper_keeps_its_name),
        cmocka_unit_test(pages_are_ordered_by_their_names),
    };
    RUN_TESTS(tests);
}
