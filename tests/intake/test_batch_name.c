/* What lies in folders of batch files, by its name. */
#include "intake/batch_name.h"

#include "check.h"

static void names_of_all_sorts(void **)
{
    static const struct {
        const char     *name;
        enum batch_name want;
    } cases[] = {
        {"repayment_1.csv", BATCH_NAME_ROWS},
        {"repayment_1 (1).xlsx", BATCH_NAME_ROWS},
        {"副本repayment_1.csv", BATCH_NAME_ROWS},
        {"repayment_1.txt~2",
         BATCH_NAME_ROWS}, /* as the folder of what is done names a second one */
        {"repayment_party.csv", BATCH_NAME_ROWS},
        {"repayment_1.csv.ctl", BATCH_NAME_BESIDE},
        {"repayment_1.csv.OK", BATCH_NAME_BESIDE},
        {"repayment_1.csv.ok.txt", BATCH_NAME_BESIDE},
        {"repayment_1.csv.result.csv", BATCH_NAME_BESIDE},
        {"合同.PDF", BATCH_NAME_ORIGINAL},
        {"repayment_1.csv.filepart", BATCH_NAME_HALF},
        {"repayment_1.csv.baiduyun.p.downloading", BATCH_NAME_HALF},
        {"未确认 123456.crdownload", BATCH_NAME_HALF},
        {"REPAYMENT.TMP", BATCH_NAME_HALF},
        {"~$repayment_1.xlsx", BATCH_NAME_OPEN},
        {".~lock.repayment_1.csv#", BATCH_NAME_OPEN},
        {"repayment_1.csv.bak", BATCH_NAME_BACKUP},
        {"repayment_1.csv~", BATCH_NAME_BACKUP},
        {".repayment_1.csv.Ab3dE9", BATCH_NAME_HIDDEN},
        {"Thumbs.db", BATCH_NAME_SYSTEM},
        {"Desktop.ini", BATCH_NAME_SYSTEM},
        {".DS_Store", BATCH_NAME_SYSTEM},
        {"._repayment_1.csv", BATCH_NAME_SYSTEM},
    };
    for (size_t i = 0; i < COUNT_OF(cases); i++)
        if (batch_name_of(cases[i].name) != cases[i].want)
            fail_msg("%s: %s", cases[i].name, batch_name_code(batch_name_of(cases[i].name)));
}

int main(void)
{
    const struct CMUnitTest tests[] = {cmocka_unit_test(names_of_all_sorts)};
    RUN_TESTS(tests);
}
