/* A person's file becomes typed rows: by the template, as guessed, as chosen and as remembered. */
#include "app/litigation/import/import_file.h"

#include "app/litigation/import/case_column.h"
#include "app/litigation/import/loan_column.h"
#include "app/litigation/import/sheet_answer.h"
#include "app/litigation/import/sheet_export.h"
#include "app/litigation/import/sheet_survey.h"
#include "base/beijing.h"
#include "base/words.h"
#include "check.h"
#include "host/json_ref.h"
#include "host/json_type_conversions.h"
#include "intake/workbook_sheets.h"

#define HEAD      "合同编号,借款人,经办支行,经办人,法院,案号"
#define ROW       "HT-1,张三,一支行,yu,青棠区人民法院,"
#define CONFIRMED "{'confirmed':true}"

static const struct sheet_column payment_columns[] = {
    {"note_no", "借据编号", FIELD_TEXT, .traits = COLUMN_REQUIRED, SHEET_EXAMPLE "JJ-1"},
    {"paid_on", "还款日", FIELD_DATE, .traits = COLUMN_REQUIRED, "2026-01-05", "交易日期"},
    {"principal", "实还本金", FIELD_MONEY, .example = "100.00"}};
static const struct sheet_kind        payments = {"repayments", "还款", payment_columns,
                                                  .columns_n = COUNT_OF(payment_columns)};
static const struct sheet_kind *const kinds[] = {&case_sheet_kind, &payments, NULL};
static const struct sheet_kind *const loan_kinds[] = {&loans_sheet_kind, &repayments_sheet_kind,
                                                      NULL};

struct reading {
    struct import_file file;
    struct buf         why;
    json_t            *survey, *preview;
    enum gz_err        e;
    bool               is_of_loans;
};

static void reading_fini(struct reading *r)
{
    import_file_fini(&r->file);
    buf_fini(&r->why);
    json_decref(r->survey);
    json_decref(r->preview);
    *r = (struct reading){.is_of_loans = r->is_of_loans};
}
#define READING(name) DEFER(reading_fini) struct reading name = {0}

/* `choices` is JSON with single quotes. */
static void read_remembering(struct reading *r, struct bytes content, const char *choices,
                             const struct sheet_choices *remembered)
{
    DEFER(sheet_choices_fini) struct sheet_choices chosen = {0};
    DEFER(buf_fini) struct buf                     text = {0};
    static const struct sheet_choices              none;
    struct survey_name                             officer = {"yu", "于雅静"};
    reading_fini(r);
    for (const char *c = choices; *c != 0; c++)
        assert_ok(buf_add_byte(&text, *c == '\'' ? '"' : (uint8_t)*c));
    DEFER(json_unref) json_t *json = json_parse(buf_bytes(&text));
    assert_ok(sheet_choices_decode(json, &chosen, &r->why));
    const struct sheet_source source = {&(struct import_upload){.content = content},
                                        1,
                                        r->is_of_loans ? loan_kinds : kinds,
                                        &chosen,
                                        remembered != NULL ? remembered : &none,
                                        .now = beijing_midnight((struct date){2026, 12, 1})};
    r->e = import_file_read(&source, &r->file, &r->why);
    assert_ok(buf_add_byte(&r->why, 0));
    if (r->e != GZ_OK) return;
    r->preview = json_object();
    assert_ok(sheet_survey_add_reading(&r->file, r->preview));
    assert_ok(sheet_survey_encode(
        &r->file, (struct survey_names[NAMES_KINDS]){[NAMES_OFFICERS] = {&officer, 1}},
        &r->survey));
}

static void read_text(struct reading *r, const char *csv, const char *choices)
{
    read_remembering(r, bytes_str(csv), choices, NULL);
    if (r->e != GZ_OK) fail_msg("%s", r->why.p);
}

static const char *value_at(const struct reading *r, size_t row, size_t column)
{
    assert_true(row < r->file.sheets.all->rows.n);
    return import_row_text(&r->file.sheets.all->rows.all[row], column);
}

static void expect_in(const json_t *json, const char *part)
{
    char *text = json_dumps(json, JSON_COMPACT);
    for (char *c = text; *c != 0; c++)
        if (*c == '"') *c = '\'';
    if (strstr(text, part) == NULL) fail_msg("no %s in %s", part, text);
    free(text);
}

static void expect_no_fault(const struct reading *r)
{
    expect_in(r->preview, "'faults':[]");
    assert_false(r->file.is_blocked);
}

/* Each text is a sheet's name and its lines. A cell that begins with = is stored as a number. */
static void make_workbook(const char *const *sheets, size_t n, struct buf *out)
{
    struct worksheet_draft drafts[3] = {0};
    char                   names[3][64];
    for (size_t i = 0; i < n; i++) {
        const char *at = strchr(sheets[i], '\n');
        (void)snprintf(names[i], sizeof names[i], "%.*s", (int)(at - sheets[i]), sheets[i]);
        drafts[i].name = names[i];
        struct buf *xml = &drafts[i].xml;
        assert_ok(workbook_begin_sheet(xml, 1));
        for (at++; *at != 0; at++) {
            const size_t size = strcspn(at, ",\n");
            assert_ok(*at == '=' ? buf_addf(xml, "<c><v>%.*s</v></c>", (int)size - 1, at + 1)
                                 : workbook_add_cell(xml, (struct bytes){(const uint8_t *)at, size},
                                                     WORKBOOK_PLAIN));
            at += size;
            if (*at == '\n') assert_ok(workbook_end_row(xml));
        }
    }
    out->n = 0;
    assert_ok(workbook_sheets_write(drafts, n, out));
    for (size_t i = 0; i < n; i++) buf_fini(&drafts[i].xml);
}

/* --- columns ---------------------------------------------------------------------------------- */

static void a_banks_own_headings_are_guessed(void **)
{
    static const char csv[] =
        "诉讼台账\n序号,协议编号,被执行人,支行,客户经理,管辖法院,诉讼案号,判决日期,"
        "生效时间,抵押物价值,查询密码\n1," ROW ",2024.5.6,2024.6.1,厂房,123456\n";
    READING(r);
    read_text(&r, csv, "{}");
    expect_no_fault(&r);
    assert_string_equal(value_at(&r, 0, COL_CONTRACT), "HT-1");
    assert_string_equal(value_at(&r, 0, COL_BORROWERS), "张三");
    assert_string_equal(value_at(&r, 0, COL_DECIDED), "2024-05-06");
    assert_string_equal(value_at(&r, 0, COL_EFFECTIVE), "2024-06-01");
    const struct import_row *row = r.file.sheets.all->rows.all;
    assert_int_equal(row->texts.n, 1);
    assert_string_equal(row->texts.all->label, "抵押物价值");
    assert_string_equal(row->texts.all->text, "厂房");
    expect_in(r.survey, "'heading':'查询密码','stated_unit':'','values':[],'use':'none'");
}

static void an_amount_under_another_heading_is_no_debt(void **)
{
    static const char recovered[] = HEAD ",已收回,\n,,,,,,本金,利息\n" ROW ",180000,9000\n";
    static const char both[] =
        ",,,,,,已收回,,当前欠款情况\n" HEAD ",本金,利息,本金\n" ROW ",18,9,30\n";
    READING(r);
    read_text(&r, recovered, "{}");
    assert_string_equal(value_at(&r, 0, COL_PRINCIPAL), "");
    expect_in(r.survey,
              "'heading':'已收回 / 利息','stated_unit':'','values':['9000'],'use':'text'");
    expect_in(r.survey, "'resembles':'本金'");
    read_text(&r, both, "{}");
    assert_string_equal(value_at(&r, 0, COL_PRINCIPAL), "30.00");
    assert_true(r.file.is_blocked);
}

static void an_amount_is_not_the_thing_that_its_heading_begins_with(void **)
{
    READING(r);
    read_text(&r, HEAD ",保全财产金额,利息金额\n" ROW ",200,7\n", "{}");
    expect_in(r.survey, "'values':['200'],'use':'text'");
    expect_in(r.survey, "'values':['7'],'use':'interest'");
    read_text(&r, "借据金额,还款日,实还本金\n90000,2026-01-05,7\n", "{}");
    assert_ptr_equal(r.file.sheets.all->kind, &payments);
    expect_in(r.survey, "'values':['90000'],'use':'text'");
}

static void a_debt_or_party_that_stays_a_memo_is_pointed_out(void **)
{
    READING(r);
    read_text(&r, HEAD ",起诉时间,起诉本金不导入,备注,备注\n" ROW ",2024.1.2,9,甲,乙\n", "{}");
    expect_no_fault(&r);
    expect_in(r.preview, "'passed_over':['起诉本金不导入']");
    expect_in(r.preview, "'memo_columns':['备注（2）']");
    assert_string_equal(r.file.sheets.all->rows.all->texts.all->label, "备注（2）");
    assert_string_equal(r.file.sheets.all->rows.all->cells[COL_MEMO].written, "甲");
    assert_string_equal(value_at(&r, 0, COL_FILED), "2024-01-02");
    read_text(&r, HEAD ",利息,欠\033息,担保人,保全到期日\n" ROW ",0,5,李四,2027.1.1\n", "{}");
    assert_true(r.file.is_blocked);
    expect_in(r.survey, "'unused':[{'heading':'欠息','amount':'5.00'}]");
    expect_in(r.survey, "'resembles':'利息'");
    assert_string_equal(value_at(&r, 0, COL_GUARANTORS), "李四");
    assert_string_equal(value_at(&r, 0, COL_FROZEN_UNTIL), "2027-01-01");
}

static void a_further_column_refuses_no_ledger(void **)
{
    static const char *const headings[] = {
        "本金（不导入）", "欠息不导入", "担保人(不导入)", "已收利息", "已还本金", "已收回本金",
        "利息合计",       "本息合计",   "查封法院",       "执行法官", "执行法院", "担保人信息"};
    char csv[256];
    READING(r);
    for (size_t i = 0; i < COUNT_OF(headings); i++) {
        (void)snprintf(csv, sizeof csv, HEAD ",%s\n" ROW ",5\n", headings[i]);
        read_text(&r, csv, "{}");
        assert_int_equal(r.file.sheets.all->rows.all->texts.n,
                         strstr(headings[i], "不导入") == NULL);
        expect_no_fault(&r);
    }
}

static void a_heading_can_leave_its_column_out(void **)
{
    static const char csv[] = HEAD ",内部意见（不导入）\n" ROW ",体弱\n";
    READING(r);
    READING(next);
    read_text(&r, csv,
              "{'sheets':[{'name':'','kind':'cases','columns':["
              "{'heading':'内部意见（不导入）','use':'text'}]}]}");
    assert_int_equal(r.file.sheets.all->rows.all->texts.n, 1);
    read_remembering(&next, bytes_str(csv), "{}", &r.file.choices);
    expect_in(next.survey, "'values':['体弱'],'use':'none'");
    assert_int_equal(next.file.sheets.all->rows.all->texts.n, 0);
}

static void a_kept_columns_unit_is_only_its_own(void **)
{
    READING(r);
    read_text(&r, HEAD ",本金,评估金额（万元）\n" ROW ",300000,50\n", "{}");
    expect_in(r.survey, "'stated_unit':'','values':['300000'],'use':'principal','unit':'yuan'");
    read_text(&r, HEAD ",本金,金额单位：万元\n" ROW ",30,\n", "{}");
    expect_in(r.survey, "'stated_unit':'万元','values':['30'],'use':'principal','unit':'wan'");
}

static void a_sheet_of_recoveries_is_no_plan(void **)
{
    static const char csv[] =
        "合同号,收回日期,收回本金,收回利息,收回合计\nHT-1,2025-07-20,0,500,500\n";
    static const struct sheet_kind *const offered[] = {&plans_sheet_kind, &repayments_sheet_kind,
                                                       NULL};
    const struct sheet_source source = {&(struct import_upload){.content = bytes_str(csv)}, 1,
                                        offered, &(struct sheet_choices){0},
                                        .now = beijing_midnight((struct date){2026, 12, 1})};
    READING(r);
    assert_ok(import_file_read(&source, &r.file, &r.why));
    assert_ptr_equal(r.file.sheets.all->kind, &repayments_sheet_kind);
    assert_true(import_sheet_has_column(r.file.sheets.all, REPAID_DAY));
}

static void amounts_wait_for_their_units(void **)
{
    static const char csv[] =
        "金额单位：万元\n" HEAD ",本金,诉讼费,月利率\n" ROW ",30,3087,5.4375\n";
    static const char plain[] = HEAD ",本金,诉讼费,月利率\n" ROW ",300000,3087,5.4375‰\n";
    READING(r);
    READING(next);
    read_text(&r, csv, "{}");
    assert_int_equal(r.file.faults.n, 2); /* the rate, and the sum of the debt */
    expect_in(r.survey, "'stated_unit':'万元','values':['3087'],'use':'fee','unit':'wan',"
                        "'origin':'template','needs_confirmation':true");
    read_text(
        &r, csv,
        "{'sheets':[{'name':'','kind':'cases','columns':["
        "{'heading':'本金','use':'principal','unit':'wan','confirmed':true},"
        "{'heading':'诉讼费','use':'fee','unit':'yuan','confirmed':true},"
        "{'heading':'月利率','use':'yearly_rate','unit':'permille_month','confirmed':true}]}]}");
    expect_no_fault(&r);
    assert_string_equal(value_at(&r, 0, COL_PRINCIPAL), "300000.00");
    assert_string_equal(value_at(&r, 0, COL_FEE), "3087.00");
    assert_string_equal(value_at(&r, 0, COL_RATE), "6.525");
    read_remembering(&next, bytes_str(csv), "{}", &r.file.choices);
    expect_no_fault(&next);
    assert_string_equal(value_at(&next, 0, COL_FEE), "3087.00");
    /* Without its title, the file is no longer in 万元. */
    read_remembering(&next, bytes_str(plain), "{}", &r.file.choices);
    assert_string_equal(value_at(&next, 0, COL_PRINCIPAL), "300000.00");
    assert_string_equal(value_at(&next, 0, COL_RATE), "6.525");
    read_text(&r, HEAD ",本金（美元）\n" ROW ",30\n", "{}");
    assert_true(r.file.is_blocked);
    expect_in(r.survey, "'unit_doubt':'列“本金”为外币");
}

static void a_confirmation_holds_only_for_the_same_headings(void **)
{
    READING(r);
    READING(next);
    read_text(&r, HEAD ",结欠本金\n" ROW ",30\n",
              "{'sheets':[{'name':'','kind':'cases','columns':["
              "{'heading':'结欠本金','use':'principal','unit':'yuan','confirmed':true}]}]}");
    read_remembering(&next, BYTES_LIT(HEAD ",结欠本金,未导入原因\n" ROW ",30,\n"), "{}",
                     &r.file.choices);
    expect_no_fault(&next);
    read_remembering(&next, BYTES_LIT(HEAD ",结欠本金,备注\n" ROW ",30,\n"), "{}", &r.file.choices);
    expect_in(next.survey, "'unit':'yuan','origin':'remembered','needs_confirmation':true");
}

static void a_unit_that_the_file_does_not_show_is_confirmed_each_time(void **)
{
    READING(r);
    READING(next);
    read_text(&r, HEAD ",本金,年利率\n" ROW ",30,5.4375\n",
              "{'sheets':[{'name':'','kind':'cases','columns':["
              "{'heading':'本金','use':'principal','unit':'wan','confirmed':true},"
              "{'heading':'年利率','use':'yearly_rate','unit':'permille_month','confirmed':true}"
              "]}]}");
    expect_no_fault(&r);
    read_remembering(&next, BYTES_LIT(HEAD ",本金,年利率\n" ROW ",300000,6.525\n"), "{}",
                     &r.file.choices);
    expect_in(next.survey, "'unit':'wan','origin':'remembered','needs_confirmation':true");
    expect_in(next.survey, "'permille_month','origin':'remembered','needs_confirmation':true");
}

static void one_of_two_equal_headings_is_a_guess(void **)
{
    READING(r);
    read_text(&r, HEAD ",本金,本金\n" ROW ",500000,30000\n",
              "{'sheets':[{'name':'','kind':'cases','columns':["
              "{'heading':'本金','use':'principal','unit':'yuan','confirmed':false}]}]}");
    assert_true(r.file.is_blocked);
}

/* The page sends back as confirmed whatever needed no confirmation. */
static void a_unit_below_the_rows_is_seen_while_a_column_is_missing(void **)
{
    DEFER(buf_fini) struct buf sheet = {0}, xlsx = {0};
    READING(r);
    assert_ok(buf_add_str(&sheet, "台账\n甲,借款人,经办支行,经办人,法院,本金\n"));
    for (int i = 0; i < 200; i++) assert_ok(buf_add_str(&sheet, ROW "=30\n"));
    assert_ok(buf_add_str(&sheet, "金额单位：万元\n"));
    assert_ok(buf_add_byte(&sheet, 0));
    make_workbook(&(const char *){(const char *)sheet.p}, 1, &xlsx);
    read_remembering(&r, buf_bytes(&xlsx), "{}", NULL);
    expect_in(r.survey, "'missing':['合同编号']");
    expect_in(r.survey, "'origin':'template','needs_confirmation':true");
}

static void a_second_table_holds_back_the_first(void **)
{
    READING(r);
    read_text(&r, HEAD ",本金\n" ROW ",30\n" HEAD ",本金\n" ROW ",30\n", CONFIRMED);
    expect_no_fault(&r);
    read_text(&r, HEAD ",本金\n" ROW ",30\n" HEAD ",本金（万元）\n" ROW ",30\n", CONFIRMED);
    assert_true(r.file.is_blocked);
}

static void a_text_takes_one_column(void **)
{
    READING(r);
    read_text(&r, HEAD ",甲\n" ROW ",乙法院\n",
              "{'sheets':[{'name':'','kind':'cases','columns':[{'heading':'法院','use':'court'},"
              "{'heading':'甲','use':'court'},{'heading':'合同编号','use':'none'}]}]}");
    assert_int_equal(r.file.sheets.all->rows.n, 0);
    expect_in(r.preview, "与“法院”列都指定为“法院”");
    expect_in(r.survey, "'missing':['合同编号']");
}

static void an_amount_is_the_sum_of_its_columns(void **)
{
    static const char csv[] = HEAD ",表内欠息,表外欠息（万元）\n" ROW ",100.50,0.2\n" ROW
                                   ",,1\n" ROW ",7,\n合计,,,,,,107.50,1.2\n";
    READING(r);
    READING(next);
    read_text(&r, csv, "{}");
    expect_in(r.survey,
              "'use':'interest','unit':'wan','origin':'guessed','needs_confirmation':true");
    read_text(&r, csv,
              "{'sheets':[{'name':'','kind':'cases','columns':["
              "{'heading':'表内欠息','use':'interest'},"
              "{'heading':'表外欠息（万元）','use':'interest'}]}],"
              "'debts':[{'loan':'HT-1','amount':'2100.50'}]}");
    read_remembering(&next, bytes_str(csv), "{}", &r.file.choices);
    expect_no_fault(&next);
    assert_string_equal(value_at(&next, 0, COL_INTEREST), "2100.50");
    assert_string_equal(value_at(&next, 1, COL_INTEREST), "10000.00");
    assert_string_equal(value_at(&next, 2, COL_INTEREST), "7.00");
    expect_in(next.preview, "'sums':[{'column':'利息','sum':'12107.50','unit':null}]");
    read_text(&r, HEAD ",表内欠息,表外欠息\n" ROW ",1,约2\n", "{}");
    expect_in(r.preview, "'cell':'H2','column':'表外欠息'");
    read_text(&r, HEAD ",表内欠息,表外欠息\n" ROW ",1,2\n",
              "{'debts':[{'loan':'HT-1','amount':'3'}]}");
    expect_no_fault(&r);
}

#define ANSWERS(kind, fields)                                                                      \
    "{'confirmed':true,'sheets':[{'name':'','kind':'" kind "','fields':[" fields "]}]}"

static void a_missing_field_is_asked_for_and_blocks_nothing(void **)
{
    static const char csv[] = "合同编号,借款人,本金\nHT-1,张三,5\n";
    READING(r);
    READING(next);
    read_text(&r, csv, CONFIRMED);
    expect_no_fault(&r);
    expect_in(r.survey, "'field':'yearly_rate','label':'年利率','if_unknown':'余额不续计利息'");
    assert_null(sheet_answer_question(r.file.sheets.all, COL_GUARANTEES));
    read_text(&r, csv,
              ANSWERS("cases", "{'field':'balance_on','value':'2026年10月31日'},"
                               "{'field':'yearly_rate','value':'6.5%'},"
                               "{'field':'court','value':'澜屿县人民法院'},"
                               "{'field':'principal','value':'0'}"));
    expect_no_fault(&r);
    assert_string_equal(value_at(&r, 0, COL_BALANCE_DAY), "2026-10-31");
    assert_string_equal(value_at(&r, 0, COL_PRINCIPAL), "5.00");
    read_remembering(&next, bytes_str(csv), "{}", &r.file.choices);
    assert_string_equal(value_at(&next, 0, COL_RATE), "6.50");
    assert_string_equal(value_at(&next, 0, COL_COURT), "澜屿县人民法院");
    assert_string_equal(value_at(&next, 0, COL_BALANCE_DAY), "");
    read_text(&r, csv, ANSWERS("cases", "{'field':'balance_on','value':'上月底'}"));
    assert_true(r.file.is_blocked);
    read_text(&r, csv, ANSWERS("cases", "{'field':'interest','value':'0'}"));
    assert_string_equal(value_at(&r, 0, COL_INTEREST), "0.00");
    read_text(&r, csv, ANSWERS("cases", "{'field':'interest','value':'9'}"));
    expect_in(r.survey, "'fault':'各行的金额不同");
}

static void a_field_shares_a_column_but_not_the_balance(void **)
{
    static const char csv[] =
        "合同编号,借款人,放款金额（万元）,放款日,本金余额\nHT-1,张三,20,2025.4.15,9\n";
    READING(r);
    r.is_of_loans = true;
    read_text(&r, csv,
              ANSWERS("loans", "{'field':'contract_amount','column':'放款金额（万元）'},"
                               "{'field':'contract_from','column':'放款日'}"));
    expect_no_fault(&r);
    assert_string_equal(value_at(&r, 0, LOANS_LIMIT), "200000.00");
    assert_string_equal(value_at(&r, 0, LOANS_TERM_START), "2025-04-15");
    read_text(&r, "合同编号,借款人,本金余额\nHT-1,张三,9\n",
              ANSWERS("loans", "{'field':'lent','column':'本金余额'}"));
    assert_true(r.file.is_blocked);
    assert_string_equal(value_at(&r, 0, LOANS_AMOUNT), "");
}

static void the_day_in_the_title_is_proposed(void **)
{
    static const char *const titles[][2] = {
        {"诉讼台账（截至2026年10月31日）", "2026-10-31"},
        {"2026年2月末诉讼台账", "2026-02-28"},
        {"台账20261031", "2026-10-31"},
        {"数据日期：2026/9/30　制表日期：2026/10/8", "2026-09-30"},
        {"制表日期：2026-10-08", ""},
        {"2026.1.1至2026.9.30", "2026-09-30"},
        {"2026年诉讼台账", ""},
        {"截至2026年12月31日", ""}};
    char csv[256];
    READING(r);
    for (size_t i = 0; i < COUNT_OF(titles); i++) {
        (void)snprintf(csv, sizeof csv, "%s\n" HEAD ",本金\n" ROW ",5\n", titles[i][0]);
        read_text(&r, csv, "{}");
        assert_string_equal(value_at(&r, 0, COL_BALANCE_DAY), titles[i][1]);
    }
    read_text(&r, "截至2026年10月31日\n" HEAD ",本金\n" ROW ",5\n",
              ANSWERS("cases", "{'field':'balance_on'}"));
    assert_string_equal(value_at(&r, 0, COL_BALANCE_DAY), "");
}

static void an_ordinary_export_is_read(void **)
{
    READING(r);
    read_text(&r, HEAD ",保证人\n" ROW ", / \n", "{}");
    expect_no_fault(&r);
    r.is_of_loans = true;
    read_text(&r,
              "合同编号,还款日期,还款金额\nHT-1,2026-01-21 21:05:33,310.00\n"
              "HT-1,2026/1/22 9:05,−310.00\nHT-1,2026-01-23,\"(1,000.00)\"\n合计,,-1000\n",
              "{}");
    expect_no_fault(&r);
    assert_string_equal(value_at(&r, 0, REPAID_DAY), "2026-01-21");
    assert_string_equal(value_at(&r, 1, REPAID_DAY), "2026-01-22");
    assert_string_equal(value_at(&r, 2, REPAID_TOTAL), "1000.00");
    assert_true(r.file.sheets.all->rows.all[1].cells[REPAID_TOTAL].is_negative);
    read_text(&r, "合同编号,还款日期,还款金额\nHT-1,2026-01-21,-5\n合计,,6\n", "{}");
    expect_in(r.preview, "全表各行共 -5.00 元");
    read_text(&r,
              "经办支行,合同编号,借款人,放款金额,本金余额,欠息天数\n青棠支行,HT-1,张三,9,5,30\n"
              "青棠支行 汇总,,,9,5,30\n总计,,,9,5,30\n",
              CONFIRMED);
    expect_no_fault(&r);
    expect_in(r.preview, "'passed_lines':[3,4]");
    expect_in(r.survey, "'values':['30'],'use':'interest_overdue_days'");
}

/* Reads a workbook whose third line is hidden. Both lists end with NULL. */
static void read_merged(struct reading *r, const char *const *rows, const char *const *ranges)
{
    DEFER(buf_fini) struct buf xlsx = {0};
    struct worksheet_draft     draft = {.name = "一"};
    assert_ok(workbook_begin_sheet(&draft.xml, 1));
    for (size_t i = 0; rows[i] != NULL; i++) {
        if (i == 2) assert_ok(buf_add_str(&draft.xml, "<row r='3' hidden='1'>"));
        for (const char *at = rows[i]; at != NULL; at = strchr(at, ',')) {
            at += *at == ',';
            assert_ok(workbook_add_cell(&draft.xml,
                                        (struct bytes){(const uint8_t *)at, strcspn(at, ",")}, 0));
        }
        assert_ok(workbook_end_row(&draft.xml));
        if (i == 1) draft.xml.n -= strlen("<row>");
    }
    for (; *ranges != NULL; ranges++)
        assert_ok(buf_addf(&draft.xml, "<mergeCell ref='%s'/>", *ranges));
    assert_ok(workbook_sheets_write(&draft, 1, &xlsx));
    buf_fini(&draft.xml);
    read_remembering(r, buf_bytes(&xlsx), CONFIRMED, NULL);
}

static void an_amount_that_is_merged_like_its_loan_counts_once(void **)
{
    const char *const *rows = WORDS("合同编号,借据编号,借款人,本金余额,保证人",
                                    "HT-1,JJ-1,张三,5,李四", ",JJ-2,,,王五", "合计,,,5,");
    READING(r);
    r.is_of_loans = true;
    read_merged(&r, rows, WORDS("A2:A3", "B2:B3", "C2:C3", "D2:D3"));
    expect_no_fault(&r);
    assert_string_equal(value_at(&r, 0, LOANS_PRINCIPAL), "5.00");
    assert_string_equal(value_at(&r, 1, LOANS_PRINCIPAL), "");
    read_merged(&r, rows, WORDS("A2:A3", "C2:C3", "D2:D3"));
    expect_in(r.preview, "金额跨行合并");
}

static void a_total_of_the_visible_rows_is_named(void **)
{
    READING(r);
    read_merged(&r, WORDS(HEAD ",本金", ROW ",1", "HT-2,李四,,yu,某法院,,20", "合计,,,,,,1"),
                (const char *const[]){NULL});
    assert_true(r.file.is_blocked);
    expect_in(r.preview, "合计可能只含可见的行");
}

static void some_headings_are_explained_by_their_neighbours(void **)
{
    READING(r);
    read_text(&r, "借据号,客户号,法律文书生效日,本金,身份\nJJ-1,C9435283,2026-01-05,1,农户\n",
              "{}");
    assert_string_equal(value_at(&r, 0, COL_CONTRACT), "JJ-1");
    assert_string_equal(value_at(&r, 0, COL_BORROWERS), "");
    assert_string_equal(value_at(&r, 0, COL_EFFECTIVE), "2026-01-05");
    expect_in(r.survey, "'values':['农户'],'use':'text'");
    read_text(&r, "借据号,信贷合同编号,借款人全称,保证人,身份证号\nJJ-1,HT-1,张三,李四,1\n", "{}");
    assert_string_equal(value_at(&r, 0, COL_CONTRACT), "HT-1");
    assert_string_equal(value_at(&r, 0, COL_GUARANTOR_IDS), "1");
    read_text(&r, "合同编号,借款人全称,身份证号,保证人\nHT-1,张三,1,李四\n", "{}");
    assert_string_equal(value_at(&r, 0, COL_BORROWER_IDS), "1");
    read_text(&r, "合同编号,借款人,姓名,诉讼地位,身份证号\nHT-1,张三,李四,保证人,1\n", "{}");
    assert_string_equal(value_at(&r, 0, COL_PARTY), "李四");
    assert_string_equal(value_at(&r, 0, COL_PARTY_ID), "1");
}

static void merged_and_hidden_rows_concern_only_themselves(void **)
{
    READING(r);
    read_merged(&r,
                WORDS(HEAD ",本金,走访", ROW ",1,已上门", "HT-2,李四,,yu,某法院,,2,",
                      "HT-3,王五,二支行,yu,某法院,,3,", "HT-4,赵六,二支行,yu,某法院,,,",
                      "以上数据未经审计"),
                WORDS("A6:H8", "G4:G5", "C2:C3", "H2:H3"));
    assert_false(r.file.is_blocked);
    assert_string_equal(value_at(&r, 1, COL_SUB_BRANCH), "一支行");
    expect_in(r.preview, "'n':2,'cells':['G4','G5']");
    expect_in(r.preview, "'faults_n':2");
    expect_in(r.preview, "'passed_lines':[6]");
    expect_in(r.preview, "'hidden_rows':1");
}

static void each_unknown_word_is_chosen_once(void **)
{
    static const char csv[] = HEAD ",财产种类,结案方式\n"
                                   "HT-1,张三,一支行,小于,某法院,,门面,和了\n"
                                   "HT-2,李四,一支行,于雅静,某法院,,存款；门面,\n";
    READING(r);
    READING(next);
    read_text(&r, csv, "{}");
    expect_in(r.survey, "'label':'不详，原文存为备注'}],'words':[{'word':'小于','n':1}]");
    expect_in(r.survey, "'words':[{'word':'门面','n':2}]");
    expect_in(r.preview, "'n':2,'cells':['G2','G3']");
    assert_false(r.file.is_blocked);
    read_text(&r, csv,
              "{'words':[{'field':'asset_kinds','word':'门面','means':'不动产或其他'},"
              "{'field':'officer','word':'小于','means':'yu'},"
              "{'field':'paper','word':'和了','means':'no such word'},"
              "{'field':'paper','word':'和了','means':''}]}");
    read_remembering(&next, bytes_str(csv), "{}", &r.file.choices);
    expect_no_fault(&next);
    assert_string_equal(value_at(&next, 0, COL_OFFICER), "yu");
    assert_string_equal(value_at(&next, 0, COL_ASSET_KINDS), "不动产或其他");
    assert_string_equal(value_at(&next, 0, COL_PAPER), "");
    assert_string_equal(next.file.sheets.all->rows.all->texts.all[0].text, "小于");
    assert_string_equal(next.file.sheets.all->rows.all->texts.all[1].text, "和了");
}

static void a_chosen_name_is_one_that_a_cell_could_hold(void **)
{
    READING(r);
    read_text(&r, HEAD "\n" ROW "\n",
              "{'words':[{'field':'officer','word':'yu','means':'y\\u001bu'},"
              "{'field':'sub_branch','word':'一支行','means':'"
              "12345678901234567890123456789012345678901234567890123456789012345'}]}");
    assert_string_equal(value_at(&r, 0, COL_OFFICER), "yu");
    assert_string_equal(value_at(&r, 0, COL_SUB_BRANCH), "一支行");
    read_text(&r, HEAD "\n" ROW "\n",
              "{'words':[{'field':'sub_branch','word':'一支行','means':'青棠支行'},"
              "{'field':'court','word':'青棠区人民法院','means':'云汀市青棠区人民法院'}]}");
    assert_string_equal(value_at(&r, 0, COL_SUB_BRANCH), "青棠支行");
    assert_string_equal(value_at(&r, 0, COL_COURT), "云汀市青棠区人民法院");
}

/* --- sheets ----------------------------------------------------------------------------------- */

static void every_sheet_is_read_or_named(void **)
{
    static const char *const sheets[] = {
        "2025年\n" HEAD "\n" ROW "\n", "说明\n填表须知\n每件案件一行\n",
        "2024年\n借款合同号,被执行人,经办支行,经办人,法院,案号\n" ROW "\n" ROW "\n"};
    DEFER(buf_fini) struct buf xlsx = {0};
    READING(r);
    make_workbook(sheets, 3, &xlsx);
    read_remembering(&r, buf_bytes(&xlsx), "{}", NULL);
    expect_no_fault(&r);
    expect_in(r.preview, "'unread_sheets':['说明']");
    assert_int_equal(r.file.sheets.all[2].rows.n, 2);
    assert_int_not_equal(r.file.sheets.all[2].rows.all->serial,
                         r.file.sheets.all->rows.all->serial);
    read_remembering(&r, buf_bytes(&xlsx), "{'sheets':[{'name':'2025年','kind':'none'}]}", NULL);
    expect_in(r.preview, "'unread_sheets':['2025年','说明']");
    make_workbook(sheets, 2, &xlsx);
    read_remembering(&r, buf_bytes(&xlsx), "{}", NULL);
    expect_no_fault(&r);
}

static void rows_above_the_headings_hold_the_file_back(void **)
{
    READING(r);
    read_text(&r, "HT-2026-7,李四,一支行,yu,某法院,鲁9901民初1007号\n" HEAD "\n" ROW "\n", "{}");
    assert_true(r.file.is_blocked);
    expect_in(r.preview, "列名行上方有 1 行数据未读取（第 1 行）");
    read_text(&r, "2026年3月诉讼台账\n另有 HT-2026-7 待补\n\n" HEAD "\n" ROW "\n", "{}");
    expect_no_fault(&r);
    expect_in(r.preview, "'skipped':['列名行上方有 1 行数据未读取（第 2 行）");
    read_text(&r, "2026年3月诉讼台账\n填报日期：2026-03-31,,机构,907010\n" HEAD "\n" ROW "\n",
              "{}");
    expect_no_fault(&r);
    expect_in(r.preview, "'skipped':[]");
}

static void a_first_row_is_not_taken_for_headings(void **)
{
    READING(r);
    read_text(&r, "JJ-1001,2026-01-05,100.00\nJJ-1002,2026-01-06,200.00\n",
              "{'sheets':[{'name':'','kind':'repayments',"
              "'columns':[{'heading':'JJ-1001','use':'note_no'},"
              "{'heading':'2026-01-05','use':'paid_on'}]}]}");
    expect_in(r.preview, "本行是数据，不是列名");
}

static void lines_that_later_sheets_pass_over_are_named(void **)
{
    static const char *const   sheets[] = {"一\n" HEAD "\n" ROW "\n",
                                           "二\n" HEAD "\n" ROW "\n制表人：于雅静\n"};
    DEFER(buf_fini) struct buf xlsx = {0};
    READING(r);
    make_workbook(sheets, 2, &xlsx);
    read_remembering(&r, buf_bytes(&xlsx), "{}", NULL);
    expect_in(r.preview, "'passed_in_sheets':[{'sheet':'二','lines':[3]}]");
}

static void the_template_has_a_sheet_for_each_kind_and_no_row(void **)
{
    DEFER(buf_fini) struct buf xlsx = {0};
    READING(r);
    assert_ok(sheet_export_template(kinds, &xlsx));
    read_remembering(&r, buf_bytes(&xlsx), "{}", NULL);
    expect_no_fault(&r);
    for (size_t i = 0; kinds[i] != NULL; i++) {
        assert_ptr_equal(r.file.sheets.all[i].kind, kinds[i]);
        assert_int_equal(r.file.sheets.all[i].rows.n, 0);
    }
}

static void refused_rows_come_back_and_are_read_alike(void **)
{
    DEFER(buf_fini) struct buf xlsx = {0}, second = {0};
    READING(r);
    read_text(&r,
              "单位：万元\n" HEAD ",欠款,\n,,,,,,本金,利息\n" ROW ",1,0\n"
              "HT-2,李四,同上,yu,某法院,,2.5,约3\n合计,,,,,,3.5,\n",
              CONFIRMED);
    assert_false(r.file.is_blocked);
    assert_ok(sheet_export_refused_rows(&r.file, &xlsx));
    for (struct buf *from = &xlsx; from != NULL; from = from == &xlsx ? &second : NULL) {
        read_remembering(&r, buf_bytes(from), CONFIRMED, NULL);
        assert_int_equal(r.file.sheets.all->rows.n, 1);
        assert_string_equal(value_at(&r, 0, COL_SUB_BRANCH), "一支行");
        assert_string_equal(value_at(&r, 0, COL_PRINCIPAL), "25000.00");
        assert_int_equal(r.file.sheets.all->rows.all->texts.n, 0);
        expect_in(r.preview, "'passed_over':['未导入原因']");
        expect_in(r.preview, "'cell':'H4','column':'利息','cause':'本列金额以万元为单位");
        if (from == &xlsx) assert_ok(sheet_export_refused_rows(&r.file, &second));
    }
    read_text(&r, HEAD "\n" ROW "\n", "{}");
    assert_int_equal(sheet_export_refused_rows(&r.file, &second), GZ_MISSING);
}

/* --- cells and limits ------------------------------------------------------------------------- */

static void amounts_are_read_as_people_mean_them(void **)
{
    static const char *const   cells[][2] = {{"=518.240000000005", "518.24"},
                                             {"=518.239999999991", "518.24"},
                                             {"=1.4551915228366852E-11", "0.00"},
                                             {"105\u00a0000", "105000.00"},
                                             {"105.000", ""},
                                             {"105.000万", "1050000.00"},
                                             {"1050.000", "1050.00"},
                                             {"=518.2401", ""}};
    DEFER(buf_fini) struct buf xlsx = {0};
    READING(r);
    for (size_t i = 0; i < COUNT_OF(cells); i++) {
        char sheet[256];
        (void)snprintf(sheet, sizeof sheet, "一\n" HEAD ",本金\n" ROW ",%s\n", cells[i][0]);
        make_workbook((const char *[]){sheet}, 1, &xlsx);
        read_remembering(&r, buf_bytes(&xlsx), CONFIRMED, NULL);
        assert_string_equal(value_at(&r, 0, COL_PRINCIPAL), cells[i][1]);
        assert_int_equal(r.file.faults.n, cells[i][1][0] == 0);
    }
}

static void a_total_may_differ_by_rounding_only(void **state)
{
#define THREE HEAD ",利息,裁判日\n" ROW ",374.58,\n" ROW ",374.58,\n" ROW ",374.58,"
    READING(r);
    (void)state;
    read_text(&r, THREE "\n合计,,,,,,1123.75,\n", CONFIRMED);
    expect_no_fault(&r);
    /* A wrong row elsewhere does not let the others go ahead unchecked. */
    read_text(&r, THREE "某日\n合计,,,,,,1123.76,\n", CONFIRMED);
    assert_true(r.file.is_blocked);
}

static void reading_ends_at_the_first_row_too_many(void **)
{
    static const struct sheet_kind few = {"few", "还款", payment_columns, 3, .rows_max = 1000};
    DEFER(buf_fini) struct buf     xlsx = {0}, why = {0};
    for (size_t rows = 1000; rows <= 1200; rows += 200) {
        DEFER(import_file_fini) struct import_file file = {0};
        struct worksheet_draft                     draft = {.name = "一"};
        assert_ok(workbook_begin_sheet(&draft.xml, 2));
        for (size_t i = 0; i <= rows; i++) {
            assert_ok(workbook_add_cell(&draft.xml, bytes_str(i == 0 ? "借据编号" : "J1"), 0));
            assert_ok(workbook_add_cell(&draft.xml, bytes_str(i == 0 ? "还款日" : "20260105"), 0));
            assert_ok(workbook_end_row(&draft.xml));
        }
        /* Reading on would find the workbook damaged. */
        if (rows > few.rows_max) assert_ok(buf_add_str(&draft.xml, "<broken"));
        xlsx.n = 0;
        assert_ok(workbook_sheets_write(&draft, 1, &xlsx));
        buf_fini(&draft.xml);
        const struct sheet_source source = {&(struct import_upload){.content = buf_bytes(&xlsx)}, 1,
                                            (const struct sheet_kind *[]){&few, NULL},
                                            .choices = &(struct sheet_choices){.total = NULL}};
        assert_int_equal(import_file_read(&source, &file, &why),
                         rows > few.rows_max ? GZ_LIMIT : GZ_OK);
    }
    assert_true(bytes_starts(buf_bytes(&why), BYTES_LIT("还款超过 1,000 行")));
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_banks_own_headings_are_guessed),
        cmocka_unit_test(an_amount_under_another_heading_is_no_debt),
        cmocka_unit_test(an_amount_is_not_the_thing_that_its_heading_begins_with),
        cmocka_unit_test(a_debt_or_party_that_stays_a_memo_is_pointed_out),
        cmocka_unit_test(a_further_column_refuses_no_ledger),
        cmocka_unit_test(a_heading_can_leave_its_column_out),
        cmocka_unit_test(a_kept_columns_unit_is_only_its_own),
        cmocka_unit_test(a_sheet_of_recoveries_is_no_plan),
        cmocka_unit_test(amounts_wait_for_their_units),
        cmocka_unit_test(a_confirmation_holds_only_for_the_same_headings),
        cmocka_unit_test(a_unit_that_the_file_does_not_show_is_confirmed_each_time),
        cmocka_unit_test(one_of_two_equal_headings_is_a_guess),
        cmocka_unit_test(a_unit_below_the_rows_is_seen_while_a_column_is_missing),
        cmocka_unit_test(a_second_table_holds_back_the_first),
        cmocka_unit_test(a_text_takes_one_column),
        cmocka_unit_test(an_amount_is_the_sum_of_its_columns),
        cmocka_unit_test(a_missing_field_is_asked_for_and_blocks_nothing),
        cmocka_unit_test(a_field_shares_a_column_but_not_the_balance),
        cmocka_unit_test(the_day_in_the_title_is_proposed),
        cmocka_unit_test(an_ordinary_export_is_read),
        cmocka_unit_test(an_amount_that_is_merged_like_its_loan_counts_once),
        cmocka_unit_test(a_total_of_the_visible_rows_is_named),
        cmocka_unit_test(some_headings_are_explained_by_their_neighbours),
        cmocka_unit_test(merged_and_hidden_rows_concern_only_themselves),
        cmocka_unit_test(each_unknown_word_is_chosen_once),
        cmocka_unit_test(a_chosen_name_is_one_that_a_cell_could_hold),
        cmocka_unit_test(every_sheet_is_read_or_named),
        cmocka_unit_test(rows_above_the_headings_hold_the_file_back),
        cmocka_unit_test(a_first_row_is_not_taken_for_headings),
        cmocka_unit_test(lines_that_later_sheets_pass_over_are_named),
        cmocka_unit_test(the_template_has_a_sheet_for_each_kind_and_no_row),
        cmocka_unit_test(refused_rows_come_back_and_are_read_alike),
        cmocka_unit_test(amounts_are_read_as_people_mean_them),
        cmocka_unit_test(a_total_may_differ_by_rounding_only),
        cmocka_unit_test(reading_ends_at_the_first_row_too_many),
    };
    RUN_TESTS(tests);
}
