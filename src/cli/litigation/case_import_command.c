/* guzheng case-import: brings in a bank's spreadsheet of existing cases. */
#include <stdio.h>

#include "app/litigation/import/case_column.h"
#include "app/litigation/import/sheet_export.h"
#include "app/litigation/import/zero_choice.h"
#include "cli/bank_client.h"
#include "cli/commands.h"
#include "cli/json_member.h"
#include "cli/kept_session.h"
#include "cli/print_usage_error.h"
#include "cli/read_password.h"
#include "core/base64.h"
#include "host/command_line_options.h"
#include "host/error_text.h"
#include "host/file.h"
#include "host/json_object_builder.h"
#include "host/json_ref.h"
#include "intake/field_value.h"

enum { STATUS_REFUSED = 1, STATUS_FAILED = 4 };

static const char usage[] =
    "usage: guzheng case-import template > FILE.xlsx\n"
    "       guzheng case-import preview|submit FILE --user NAME [--mapping YAML] [--confirm]\n"
    "                           [--total HEADING] [--zero [CONTRACT=]MEANING]... [--skip-wrong]\n"
    "                           [--new loans|cases] [--debt LOAN=YUAN]... [--reason TEXT]\n"
    "       guzheng case-import show|approve NUMBER --user NAME\n"
    "       guzheng case-import return NUMBER --user NAME --reason TEXT\n"
    "       guzheng case-import list --user NAME\n"
    "  导入存量案件的台账（.xlsx 或 CSV）：一人提交，另一名复核人批准。密码从标准输入读取。\n"
    "  preview       按页面的规则核对，列出有误的单元格和已有案件的变更，不导入\n"
    "  submit        核对通过的，提交复核；show 预览待复核的批次\n"
    "  list          各批次的状态和导入进度\n"
    "  --mapping     指定各列的映射\n"
    "  --confirm     已核对预览中的欠款构成、单位，且“担保人”均为保证人；列名相同的台账此后沿用\n"
    "  --debt        表中没有合计而有几列可能是利息的，按本行系统填写预览所指贷款的欠款；\n"
    "                与表中各项之和不符而仍要导入的，加 --reason 写明理由\n"
    "  --total       表中欠款合计的列名；没有一列是全部欠款的，写 --total ''\n"
    "  --zero        余额为零而没有对应回款的原因：repaid 已还清，written_off 已核销，\n"
    "                sold 已转让；个别合同不同的，另写 --zero 合同编号=原因\n"
    "  --new         表中只有余额的，系统中没有的合同导入为：loans 未起诉的贷款，cases 案件\n"
    "  --skip-wrong  有误的行不导入，其余照常提交\n"
    "  --json        按 JSON 输出；--socket PATH 为银行进程的套接字，默认 $GUZHENG_SOCKET\n"
    "退出码：0 完成，1 台账有误或被拒绝，2 参数错误，4 银行进程无响应\n";

struct import_options {
    const char *act, *socket, *user, *sheet, *mapping, *id, *reason, *total, *kind;
    json_t     *zeros, *debts; /* as in SheetChoices */
    bool        confirms, skips_wrong, json, help;
};

static bool parse_zero(const struct command_option *option, const char *value)
{
    json_t     *zeros = option->parse_target;
    const char *sign = strrchr(value, '='), *means = sign == NULL ? value : sign + 1;
    if (sign == value || zero_choice_meaning_of(bytes_str(means)) == ZERO_UNANSWERED) return false;
    if (sign == NULL) return json_put(zeros, "means", json_string(means)) == GZ_OK;
    return json_append(json_object_get(zeros, "rows"),
                       json_pack("{s:s%, s:s}", "contract_no", value, (size_t)(sign - value),
                                 "means", means)) == GZ_OK;
}

static bool parse_debt(const struct command_option *option, const char *value)
{
    const char *sign = strrchr(value, '=');
    return sign != NULL &&
           json_append(option->parse_target,
                       json_pack("{s:s%, s:s}", "loan", value, (size_t)(sign - value), "amount",
                                 sign + 1)) == GZ_OK;
}

static enum gz_err attach_file(json_t *request, const char *name, const char *path)
{
    DEFER(buf_fini) struct buf content = {0}, text = {0};
    if (path == NULL || request == NULL) return GZ_OK;
    const enum gz_err e = file_read(path, IMPORT_FILE_MAX, &content);
    if (e != GZ_OK) {
        fprintf(stderr, "guzheng case-import: %s: %s\n", path,
                e == GZ_LIMIT ? IMPORT_FILE_TOO_LARGE : error_text(e));
        return GZ_MALFORMED;
    }
    TRY(base64_add(BASE64_STD_PADDED, buf_bytes(&content), &text));
    return json_put(request, name, json_of_bytes(buf_bytes(&text)));
}

static enum gz_err ask_bank(const struct import_options *o, json_t **answer)
{
    DEFER(bank_client_close) struct bank_client *bank = NULL;
    DEFER(password_input_fini) struct buf        password = {0}, why = {0};
    const enum gz_err e = o->user == NULL ? GZ_OK : password_input_read(&password, &why);
    if (e != GZ_OK) fprintf(stderr, "guzheng case-import: %.*s", (int)why.n, (const char *)why.p);
    TRY(e);
    for (size_t i = 0; o->reason != NULL && i < json_array_size(o->debts); i++)
        TRY(json_put(json_array_get(o->debts, i), "reason", json_string(o->reason)));
    DEFER(json_unref) json_t *request = JSON_OBJECT_OF(
        PUT("act", o->act), PUT_IF_ANY("user", o->user), PUT("password", buf_bytes(&password)),
        PUT_IF_ANY("id", o->id), PUT_IF_ANY("reason", o->reason),
        PUT("skips_wrong_rows", o->skips_wrong),
        PUT("choices",
            JSON_OBJECT_OF(PUT("confirmed", o->confirms), PUT_IF_ANY("total", o->total),
                           PUT_IF_ANY("kind", o->kind), PUT("zeros", json_incref(o->zeros)),
                           PUT("debts", json_incref(o->debts)))));
    TRY(attach_file(request, "sheet", o->sheet));
    TRY(attach_file(request, "mapping", o->mapping));
    TRY(bank_client_open(o->socket, &bank));
    return bank_client_call(bank, "/control/case-imports", request, answer);
}

static void print_cause(const json_t *cause)
{
    const json_t *cells = json_object_get(cause, "cells");
    for (size_t i = 0; i < json_array_size(cells); i++)
        printf("%s%s", i > 0 ? "、" : "", json_string_value(json_array_get(cells, i)));
    if (member_number(cause, "n") > (long long)json_array_size(cells))
        printf(" 等 %lld 处", member_number(cause, "n"));
    printf(" %s：%s\n", member_text(cause, "column"), member_text(cause, "cause"));
}

static void print_reading(const json_t *reading)
{
    const json_t *read_as = json_object_get(reading, "read_as");
    JSON_EACH(cause, json_object_get(reading, "causes")) print_cause(cause);
    JSON_EACH(name, json_object_get(reading, "unread_sheets"))
        printf("未读取的工作表：%s\n", json_string_value(name));
    const long long hidden = member_number(reading, "hidden_rows");
    if (hidden > 0) printf("隐藏的 %lld 行也会导入\n", hidden);
    JSON_EACH(line, json_object_get(reading, "passed_lines"))
        printf("第 %lld 行：不是案件，已跳过\n", json_integer_value(line));
    JSON_EACH(sheet, json_object_get(reading, "passed_in_sheets"))
        JSON_EACH(line, json_object_get(sheet, "lines"))
            printf("工作表“%s”第 %lld 行：不是数据，已跳过\n", member_text(sheet, "sheet"),
                   json_integer_value(line));
    JSON_EACH(sentence, json_object_get(reading, "skipped")) puts(json_string_value(sentence));
    JSON_EACH(name, json_object_get(read_as, "passed_over"))
        printf("未读取的列：%s\n", field_has_hidden(json_string_bytes(name))
                                       ? "（列名含换行等字符）"
                                       : json_string_value(name));
    JSON_EACH(name, json_object_get(reading, "memo_columns"))
        printf("存为备注的列：%s\n", json_string_value(name));
    JSON_EACH(sum, json_object_get(read_as, "sums"))
        printf("%s合计 %s 元\n", member_text(sum, "column"), member_text(sum, "sum"));
}

/* Returns the option of a survey's list that has this value, or NULL. */
static const json_t *find_option(const json_t *options, const char *value)
{
    JSON_EACH(option, options)
        if (strcmp(member_text(option, "value"), value) == 0) return option;
    return NULL;
}

/* Says nothing of a column that is plainly the template's. */
static void print_column(const json_t *kind, const json_t *column)
{
    const json_t *field = find_option(json_object_get(kind, "fields"), member_text(column, "use"));
    const json_t *unit = find_option(json_object_get(field, "units"), member_text(column, "unit"));
    const char   *heading = member_text(column, "heading"), *label = member_text(field, "label"),
               *like = member_text(column, "resembles");
    if (like[0] != 0) printf("“%s”列存为备注，但可能是“%s”：请核对\n", heading, like);
    if (field == NULL || (unit == NULL && strcmp(heading, label) == 0)) return;
    printf("“%s”列导入为“%s”%s%s\n", heading, label, unit == NULL ? "" : "，单位：",
           member_text(unit, "label"));
}

static void print_typed_difference(const json_t *difference)
{
    const char *sign = "；与之相符的是 ";
    printf("按本行系统填写的欠款为 %s 元", member_text(difference, "total"));
    JSON_EACH(column, json_object_get(difference, "proposal")) {
        printf("%s%s", sign, member_text(column, "heading"));
        sign = " + ";
    }
    putchar('\n');
}

/* A sum that a person must type is not shown to him before. */
static void print_debt(const json_t *debt)
{
    const json_t *question = json_object_get(debt, "question"),
                 *difference = json_object_get(debt, "difference");
    const char *sign = "", *reason = member_text(debt, "reason"),
               *fault = member_text(question, "fault");
    if (question != NULL && (member_text(question, "amount")[0] == 0 || fault[0] != 0)) {
        printf("欠款待填写：%s %s，基准日 %s。%s\n", member_text(question, "loan"),
               member_text(question, "borrower"), member_text(question, "balance_on"), fault);
        return;
    }
    printf("欠款构成（第 %lld 行）：", member_number(debt, "line"));
    JSON_EACH(part, json_object_get(debt, "parts")) {
        printf("%s%s %s", sign, member_text(part, "heading"), member_text(part, "amount"));
        sign = " + ";
    }
    printf(" = %s 元\n", member_text(debt, "sum"));
    JSON_EACH(unused, json_object_get(debt, "unused"))
        printf("未计入欠款：%s %s 元\n", member_text(unused, "heading"),
               member_text(unused, "amount"));
    if (question != NULL && difference != NULL) print_typed_difference(difference);
    if (reason[0] != 0) printf("欠款与本行系统不符，仍按这几列导入的理由：%s\n", reason);
}

static void print_sheet(const json_t *kinds, const json_t *sheet)
{
    const json_t *kind = find_option(kinds, member_text(sheet, "kind")),
                 *debt = json_object_get(sheet, "debt");
    const char *doubt = member_text(sheet, "unit_doubt");
    JSON_EACH(column, json_object_get(sheet, "columns")) print_column(kind, column);
    JSON_EACH(question, json_object_get(sheet, "questions")) {
        const char *value = member_text(question, "value"), *from = member_text(question, "column");
        if (value[0] != 0) printf("全表的%s：%s\n", member_text(question, "label"), value);
        if (from[0] != 0) printf("%s取自“%s”列\n", member_text(question, "label"), from);
    }
    if (doubt[0] != 0) puts(doubt);
    if (debt != NULL) print_debt(debt);
}

static void print_item(const json_t *item)
{
    const char *contract = member_text(item, "contract_no");
    JSON_EACH(change, json_object_get(item, "changes")) {
        const char *conflict = member_text(change, "conflict");
        printf("%s %s：%s → %s%s%s\n", contract, member_text(change, "label"),
               member_text(change, "before"), member_text(change, "after"),
               conflict[0] == 0 ? "" : "，不覆盖：", conflict);
    }
    if (json_is_true(json_object_get(item, "asks_zero")))
        printf("%s：余额为零，没有对应的回款\n", contract);
    JSON_EACH(stop, json_object_get(item, "stops"))
        printf("%s：%s\n", contract, json_string_value(stop));
    JSON_EACH(notice, json_object_get(item, "notices"))
        printf("%s：%s\n", contract, json_string_value(notice));
}

static bool has_sheet_of_balances(const json_t *survey)
{
    JSON_EACH(sheet, json_object_get(survey, "sheets"))
        if (strcmp(member_text(sheet, "kind"), "balances") == 0) return true;
    return false;
}

static void print_draft(const json_t *draft)
{
    const json_t *preview = json_object_get(draft, "preview"),
                 *survey = json_object_get(draft, "survey"),
                 *counts = json_object_get(preview, "counts"),
                 *reading = json_object_get(preview, "reading");
    JSON_EACH(item, json_object_get(preview, "items")) print_item(item);
    JSON_EACH(sheet, json_object_get(survey, "sheets"))
        print_sheet(json_object_get(survey, "kinds"), sheet);
    print_reading(reading);
    if (member_number(counts, "wrong") > 0 && has_sheet_of_balances(survey))
        puts("首次导入的合同，请用 --new loans（尚未起诉）或 --new cases（已起诉）指定“本表内容”");
    printf("%s：新增 %lld，有变更 %lld，无变化 %lld，冲突 %lld，有误 %lld。错误 %lld 处\n",
           member_text(preview, "label"), member_number(counts, "new"),
           member_number(counts, "changed"), member_number(counts, "equal"),
           member_number(counts, "conflict"), member_number(counts, "wrong"),
           member_number(reading, "faults_n"));
    if (member_number(draft, "id") > 0)
        printf("已提交复核：第 %lld 批\n", member_number(draft, "id"));
}

static void print_open_questions(const json_t *asks)
{
    static const char *const remedies[][2] = {
        {"confirmation",
         "各列待确认：请核对预览中的欠款构成、单位和担保人的身份，无误的加 --confirm；"
         "有误的，请修改列名，或用 --mapping 指定各列"},
        {"debt", "欠款待确认：请按本行系统查出预览所指贷款的欠款，加 --debt 编号=金额；"
                 "不符的，请修改列名，或用 --mapping 指定各列；仍要导入的，加 --reason 理由"},
        {"total", "欠款与表中的合计不符：请核对金额和各列；合计是另一列的，用 --total 列名 指定；"
                  "没有一列是全部欠款的，加 --total ''"},
        {"zero", "余额为零的原因未选择：请加 --zero repaid（已还清）、written_off（已核销）"
                 "或 sold（已转让）"},
        {"wrong_rows", "台账含有误的行：请改正；只提交其余各行的，加 --skip-wrong"}};
    for (size_t i = 0; i < COUNT_OF(remedies); i++)
        if (json_is_true(json_object_get(asks, remedies[i][0])))
            fprintf(stderr, "guzheng case-import: %s\n", remedies[i][1]);
}

static void print_imports(const json_t *imports)
{
    if (json_array_size(imports) == 0) puts("暂无导入记录");
    JSON_EACH(one, imports)
        printf("第 %lld 批  %s  共 %lld 件：已导入 %lld，已有 %lld，未能导入 %lld\n",
               member_number(one, "id"), member_text(one, "label"), member_number(one, "rows"),
               member_number(one, "imported"), member_number(one, "existing"),
               member_number(one, "refused"));
}

static int print_template(void)
{
    DEFER(buf_fini) struct buf xlsx = {0};
    return sheet_export_template((const struct sheet_kind *[]){&case_sheet_kind, NULL}, &xlsx) !=
               GZ_OK ||
           fwrite(xlsx.p, 1, xlsx.n, stdout) != xlsx.n;
}

int command_case_import(int argc, char **argv)
{
    DEFER(json_unref) json_t   *answer = NULL, *zeros = json_pack("{s:[]}", "rows");
    DEFER(json_unref) json_t   *debts = json_array();
    struct import_options       o = {.zeros = zeros, .debts = debts};
    const struct command_option options[] = {
        {"socket", .text = &o.socket},
        {"user", .text = &o.user},
        {"mapping", .text = &o.mapping},
        {"reason", .text = &o.reason},
        {"confirm", .flag = &o.confirms},
        {"total", .text = &o.total},
        {"zero", .parse_value = parse_zero, .parse_target = zeros},
        {"debt", .parse_value = parse_debt, .parse_target = debts},
        {"new", .text = &o.kind},
        {"skip-wrong", .flag = &o.skips_wrong},
        {"json", .flag = &o.json},
        {"help", .flag = &o.help},
        {0}};
    if (!options_parse(argc, argv, options)) return print_usage_and_fail(usage);
    if (o.help) return fputs(usage, stdout) < 0;
    if (o.kind != NULL && strcmp(o.kind, "loans") != 0 && strcmp(o.kind, "cases") != 0)
        return print_usage_and_fail(usage);
    o.act = argv[optind];
#define IS(name, arguments) (argc == optind + 1 + (arguments) && strcmp(o.act, name) == 0)
    if (IS("template", 0)) return print_template();
    if (IS("preview", 1) || IS("submit", 1)) o.sheet = argv[optind + 1];
    else if (IS("show", 1) || IS("approve", 1) || IS("return", 1)) o.id = argv[optind + 1];
    else if (!IS("list", 0)) return print_usage_and_fail(usage);
    if (o.user == NULL && !saved_session_token_exists()) return print_usage_and_fail(usage);
    const enum gz_err e = ask_bank(&o, &answer);
    if (e != GZ_OK) return e == GZ_IO ? STATUS_FAILED : STATUS_REFUSED;
    if (o.json) {
        json_dumpf(answer, stdout, JSON_INDENT(1));
        putchar('\n');
    } else if (json_object_get(answer, "preview") != NULL) print_draft(answer);
    else print_imports(json_object_get(answer, "imports"));
    if (!json_is_true(json_object_get(answer, "is_refused"))) return STATUS_OK;
    (void)fflush(stdout);
    print_open_questions(json_object_get(answer, "asks"));
    return STATUS_REFUSED;
}
