/* guzheng case-import: brings in a bank's spreadsheet of existing cases. */
#include <stdio.h>

#include "app/litigation/import/case_column.h"
#include "app/litigation/import/sheet_export.h"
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
    "       guzheng case-import preview|submit FILE --user NAME [--mapping YAML]\n"
    "       guzheng case-import show|approve NUMBER --user NAME\n"
    "       guzheng case-import return NUMBER --user NAME --reason TEXT\n"
    "       guzheng case-import list --user NAME\n"
    "  导入存量案件的台账（.xlsx 或 CSV）：一人提交，另一名复核人批准。密码从标准输入读取。\n"
    "  preview    列出有误的单元格和已有的案件，不保存；show 预览待复核的批次\n"
    "  submit     没有错误的，提交复核\n"
    "  list       各批次的状态和导入进度\n"
    "  --mapping  列名与模板不同时使用的映射\n"
    "  --json     按 JSON 输出；--socket PATH 为银行进程的套接字，默认 $GUZHENG_SOCKET\n"
    "退出码：0 完成，1 台账有误或被拒绝，2 参数错误，4 银行进程无响应\n";

struct import_options {
    const char *act, *socket, *user, *sheet, *mapping, *id, *reason;
    bool        json, help;
};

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
    DEFER(json_unref)
    json_t *request = JSON_OBJECT_OF(PUT("act", o->act), PUT_IF_ANY("user", o->user),
                                     PUT("password", buf_bytes(&password)), PUT_IF_ANY("id", o->id),
                                     PUT_IF_ANY("reason", o->reason));
    TRY(attach_file(request, "sheet", o->sheet));
    TRY(attach_file(request, "mapping", o->mapping));
    TRY(bank_client_open(o->socket, &bank));
    return bank_client_call(bank, "/control/case-imports", request, answer);
}

static void print_remarks_on_case(const json_t *c)
{
    const long long line = member_number(c, "line");
    const char     *existing = member_text(c, "existing");
    if (existing[0] != 0) printf("第 %lld 行：已有案件 %s，不作改动\n", line, existing);
    JSON_EACH(said, json_object_get(c, "unread"))
        printf("第 %lld 行：%s\n", line, json_string_value(said));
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

static void print_causes_and_unread_sheets(const json_t *reading)
{
    JSON_EACH(cause, json_object_get(reading, "causes")) print_cause(cause);
    JSON_EACH(name, json_object_get(reading, "unread_sheets"))
        printf("未读取的工作表：%s\n", json_string_value(name));
    const long long hidden = member_number(reading, "hidden_rows");
    if (hidden > 0) printf("隐藏的 %lld 行也会导入\n", hidden);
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
    JSON_EACH(stop, json_object_get(item, "stops"))
        printf("%s：%s\n", contract, json_string_value(stop));
}

/* Prints a waiting import that came through the page. */
static void print_comparison(const json_t *preview)
{
    const json_t *counts = json_object_get(preview, "counts");
    print_causes_and_unread_sheets(json_object_get(preview, "reading"));
    JSON_EACH(item, json_object_get(preview, "items")) print_item(item);
    printf(
        "%s：新增 %lld，有变更 %lld，无变化 %lld，冲突 %lld，有误 %lld。各列的对应和欠款见页面\n",
        member_text(preview, "label"), member_number(counts, "new"),
        member_number(counts, "changed"), member_number(counts, "equal"),
        member_number(counts, "conflict"), member_number(counts, "wrong"));
}

static void print_preview(const json_t *answer)
{
    const json_t *reading = json_object_get(answer, "read_as");
    print_causes_and_unread_sheets(answer);
    JSON_EACH(c, json_object_get(answer, "cases")) print_remarks_on_case(c);
    JSON_EACH(line, json_object_get(answer, "passed_lines"))
        printf("第 %lld 行：不是案件，已跳过\n", json_integer_value(line));
    JSON_EACH(name, json_object_get(reading, "passed_over"))
        printf("未读取的列：%s\n", field_has_hidden(json_string_bytes(name))
                                       ? "（列名含换行等字符）"
                                       : json_string_value(name));
    JSON_EACH(name, json_object_get(answer, "memo_columns"))
        printf("存为备注的列：%s\n", json_string_value(name));
    JSON_EACH(sum, json_object_get(reading, "sums"))
        printf("%s合计 %s 元\n", member_text(sum, "column"), member_text(sum, "sum"));
    printf("新案件 %lld 件，错误 %lld 处\n", member_number(answer, "new"),
           member_number(answer, "faults_n"));
    if (member_number(answer, "id") > 0)
        printf("已提交复核：第 %lld 批\n", member_number(answer, "id"));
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
    DEFER(json_unref) json_t   *answer = NULL;
    struct import_options       o = {0};
    const struct command_option options[] = {{"socket", .text = &o.socket},
                                             {"user", .text = &o.user},
                                             {"mapping", .text = &o.mapping},
                                             {"reason", .text = &o.reason},
                                             {"json", .flag = &o.json},
                                             {"help", .flag = &o.help},
                                             {0}};
    if (!options_parse(argc, argv, options)) return print_usage_and_fail(usage);
    if (o.help) return fputs(usage, stdout) < 0;
    o.act = argv[optind];
#define IS(name, arguments) (argc == optind + 1 + (arguments) && strcmp(o.act, name) == 0)
    if (IS("template", 0)) return print_template();
    if (IS("preview", 1) || IS("submit", 1)) o.sheet = argv[optind + 1];
    else if (IS("show", 1) || IS("approve", 1) || IS("return", 1)) o.id = argv[optind + 1];
    else if (!IS("list", 0)) return print_usage_and_fail(usage);
    if (o.user == NULL && !saved_session_token_exists()) return print_usage_and_fail(usage);
    const enum gz_err e = ask_bank(&o, &answer);
    if (e != GZ_OK) return e == GZ_IO ? STATUS_FAILED : STATUS_REFUSED;
    const json_t *faults = json_object_get(answer, "faults"),
                 *preview = json_object_get(answer, "preview");
    if (o.json) {
        json_dumpf(answer, stdout, JSON_INDENT(1));
        putchar('\n');
    } else if (faults != NULL) print_preview(answer);
    else if (preview != NULL) print_comparison(preview);
    else print_imports(json_object_get(answer, "imports"));
    return json_array_size(faults) > 0 ? STATUS_REFUSED : STATUS_OK;
}
