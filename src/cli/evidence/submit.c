/* guzheng submit: hand batch files to the running bank and say what became of each row. */
#include "cli/commands.h"
#include "cli/json_member.h"
#include "host/json_ref.h"

#include <getopt.h>
#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "cli/bank_client.h"
#include "host/file.h"
#include "host/json_type_conversions.h"

enum {
    WAIT_STEP_US = 200 * 1000,
    DEFECTS_SHOWN_MAX = 50,     /* of a file */
    RESULTS_FOLDER_MODE = 0770, /* the bank writes there, perhaps as another user */
    STATUS_REFUSED = 1,
    STATUS_FAILED = 4,
};

static const char usage[] =
    "usage: guzheng submit [--socket PATH] [--wait] [--json] [--result FOLDER] FOLDER|FILE\n"
    "       guzheng submit [--socket PATH] --look FILE\n"
    "  向运行中的银行进程提交批量文件：一个文件，或 FOLDER 中的每个文件；原件放在旁边的 files/。\n"
    "  文件名如 contract_20261125_1.txt，由映射识别。已接收的行与文件可自动识别；"
    "单行错误不影响其余各行。\n"
    "  未传完的文件 (.part、.filepart 等)、子目录和系统文件不予接收，并给出说明。\n"
    "  --look    仅预览 Excel、WPS 所存文件的读取结果，不登记\n"
    "  --wait    等待已接收的记录全部完成存证（有法院加入的，即共签达到门限）\n"
    "  --json    按 JSON 输出银行进程的答复\n"
    "  --result  每个文件的结果写入 FOLDER/<文件名>.result.csv：先列错误，后列计数；"
    "目录不存在时自动建立\n"
    "  --socket  银行进程的套接字；默认 $GUZHENG_SOCKET，否则 /run/guzheng/bank.sock\n"
    "  银行进程有进展时持续等待；10 分钟（或 $GUZHENG_PATIENCE_S 秒）无进展则放弃。\n"
    "退出码：0 各行均已接收或已有，1 部分被拒绝，2 参数错误，或无可提交的文件，\n"
    "        4 银行进程无响应，或无法继续读取\n";

/* Line 0 is the file as a whole, an empty column the whole row. */
static void say_defect(const json_t *defect)
{
    const long long line = (long long)json_integer_value(json_object_get(defect, "line"));
    const char     *column = json_string_value(json_object_get(defect, "column"));
    const char     *event = json_string_value(json_object_get(defect, "event_number"));
    fputs("  ", stderr);
    if (line > 0) fprintf(stderr, "第 %lld 行 ", line);
    if (event != NULL && event[0] != 0) fprintf(stderr, "事件 %s ", event);
    if (column != NULL && column[0] != 0) fprintf(stderr, "%s ", column);
    fprintf(stderr, "[%s] %s\n", json_string_value(json_object_get(defect, "code")),
            json_string_value(json_object_get(defect, "hint")));
}

/* What is wrong; or what was recorded and should be looked at. */
static void say_defects(const json_t *file, const char *member)
{
    const json_t *list = json_object_get(file, member);
    size_t        i;
    json_t       *defect;
    json_array_foreach(list, i, defect) {
        if (i == DEFECTS_SHOWN_MAX) {
            fprintf(stderr, "  … 另有 %zu 处，见 --json\n", json_array_size(list) - i);
            return;
        }
        say_defect(defect);
    }
}

/* What a file's line says behind its counts. */
static const char *remark(const char *outcome)
{
    if (outcome == NULL) return "";
    if (strcmp(outcome, "read_again") == 0) return "（此文件以前收过）";
    return strcmp(outcome, "unreadable") == 0 ? "（整个文件未读）" : "";
}

static void say_passed_columns(const json_t *names, FILE *to)
{
    size_t        i;
    const json_t *name;
    json_array_foreach(names, i, name)
        fprintf(to, "%s%s", i == 0 ? "；未读取的列：" : "、", json_string_value(name));
}

/* What a file that people saved was taken to mean: they compare it with what they meant. */
static void say_reading(const json_t *reading, FILE *to)
{
    const char   *sheet = json_string_value(json_object_get(reading, "sheet")), *unit = NULL;
    const json_t *line = json_object_get(reading, "header_line"), *sum;
    size_t        i;
    if (!json_is_integer(line)) return;
    fputs("  读取为：", to);
    if (sheet != NULL) fprintf(to, "工作表“%s”，", sheet);
    fprintf(to, "列名在第 %lld 行", (long long)json_integer_value(line));
    say_passed_columns(json_object_get(reading, "passed_over"), to);
    fprintf(to, "\n  %lld 行", member_number(reading, "rows"));
    json_array_foreach(json_object_get(reading, "sums"), i, sum) {
        const char *other = json_string_value(json_object_get(sum, "unit"));
        fprintf(to, "，%s合计 %s", json_string_value(json_object_get(sum, "column")),
                json_string_value(json_object_get(sum, "sum")));
        if (other != NULL && (unit == NULL || strcmp(other, unit) != 0))
            fprintf(to, "（元，由%s换算）", other);
        unit = other;
    }
    fputc('\n', to);
}

static void say_skipped(const json_t *reading, FILE *to)
{
    JSON_EACH(part, json_object_get(reading, "skipped"))
        fprintf(to, "  %s\n", member_text(part, "says"));
}

/* Otherwise than it stands there: below a title, without some columns, or in another unit. */
static bool is_interpreted(const json_t *reading)
{
    const json_t *sum;
    size_t        i;
    bool          has_unit = false;
    json_array_foreach(json_object_get(reading, "sums"), i, sum)
        has_unit |= json_is_string(json_object_get(sum, "unit"));
    return has_unit || member_number(reading, "header_line") > 1 ||
           json_array_size(json_object_get(reading, "passed_over")) > 0;
}

/* One line a file, its defects behind it. */
static void say_files(const json_t *answer)
{
    size_t  i;
    json_t *file;
    json_array_foreach(json_object_get(answer, "files"), i, file) {
        printf("%s：接收 %lld，已有 %lld，冲突 %lld，拒绝 %lld%s\n",
               json_string_value(json_object_get(file, "name")), member_number(file, "accepted"),
               member_number(file, "repeated"), member_number(file, "conflicts"),
               member_number(file, "refused"),
               remark(json_string_value(json_object_get(file, "outcome"))));
        fflush(stdout); /* the defects go to the other stream */
        if (is_interpreted(json_object_get(file, "read_as")))
            say_reading(json_object_get(file, "read_as"), stderr);
        say_skipped(json_object_get(file, "read_as"), stderr);
        say_defects(file, "defects");
        if (json_array_size(json_object_get(file, "notices")) > 0)
            fputs("  已登记，但请核对：\n", stderr);
        say_defects(file, "notices");
    }
}

/* What was left out of a folder, and why. */
static void say_passed_over(const json_t *answer)
{
    const json_t *list = json_object_get(answer, "passed_over");
    size_t        i;
    json_t       *one;
    json_array_foreach(list, i, one) {
        if (i == DEFECTS_SHOWN_MAX) {
            fprintf(stderr, "… 另有 %zu 个未提交，见 --json\n", json_array_size(list) - i);
            return;
        }
        fprintf(stderr, "未提交 %s：%s\n", json_string_value(json_object_get(one, "name")),
                json_string_value(json_object_get(one, "hint")));
    }
}

static const char *published_word(const json_t *status)
{
    const bool is_self_signed =
        json_object_get(json_object_get(status, "log"), "self_signer") != NULL;
    return is_self_signed ? "已自行存证" : "已固证";
}

/* Until nothing waits for publication; a progress line on a terminal. */
static enum gz_err wait_published(struct bank_client *bank)
{
    const bool terminal = isatty(STDERR_FILENO) != 0;
    bool       is_told = false;
    for (;;) {
        DEFER(json_unref) json_t *status = NULL;
        TRY(bank_client_ask(bank, "/control/status", &status));
        json_t *records = json_object_get(status, "records");
        if (records == NULL) {
            fputs("\n本机已成为备机；记录已受理，请在主机上用 guzheng status 查看固证进度\n",
                  stderr);
            return GZ_IO;
        }
        if (json_is_null(records)) { /* the database is away */
            usleep(WAIT_STEP_US);
            continue;
        }
        long long total = member_number(records, "total"),
                  published = member_number(records, "published");
        if (terminal) fprintf(stderr, "\r%s %lld / %lld", published_word(status), published, total);
        if (published == total) break;
        const char *state = json_string_value(json_object_get(status, "publishing"));
        const bool  is_outage = member_number(json_object_get(status, "database"), "for_ms") > 0;
        if (!is_told && !is_outage && state != NULL && strcmp(state, "waiting") == 0) {
            fputs("\n有响应的法院未达到共签门限；记录已受理，不会丢失，法院恢复后自动固证。"
                  "继续等待中，按 Ctrl-C 可退出\n",
                  stderr);
            is_told = true;
        }
        usleep(WAIT_STEP_US);
    }
    if (terminal) fputc('\n', stderr);
    return GZ_OK;
}

struct options {
    const char *socket, *path, *results;
    bool        wait, json, look, help;
};

/* NULL: usable; else what is wrong, a line or nothing. */
static const char *parse(int argc, char **argv, struct options *o)
{
    static const struct option longs[] = {{"socket", required_argument, NULL, 's'},
                                          {"wait", no_argument, NULL, 'w'},
                                          {"json", no_argument, NULL, 'j'},
                                          {"look", no_argument, NULL, 'l'},
                                          {"result", required_argument, NULL, 'r'},
                                          {"help", no_argument, NULL, 'h'},
                                          {NULL, 0, NULL, 0}};
    for (int c; (c = getopt_long(argc, argv, "", longs, NULL)) != -1;) {
        if (c == 's') o->socket = optarg;
        else if (c == 'w') o->wait = true;
        else if (c == 'j') o->json = true;
        else if (c == 'l') o->look = true;
        else if (c == 'r') o->results = optarg;
        else if (c == 'h') o->help = true;
        else return "";
    }
    if (o->help) return NULL;
    if (optind == argc) return "未给出批量文件或目录\n";
    if (optind + 1 != argc) return "一次只能指定一个文件或一个目录\n";
    o->path = argv[optind];
    return NULL;
}

static enum gz_err show(const struct options *o, const json_t *answer)
{
    if (!o->json) {
        say_files(answer);
        say_passed_over(answer);
        return GZ_OK;
    }
    json_dumpf(answer, stdout, JSON_INDENT(1));
    return putchar('\n') == EOF ? GZ_IO : GZ_OK;
}

/* Before anything is recorded. */
static int look_at_file(const struct options *o, const char *path)
{
    DEFER(bank_client_close) struct bank_client *bank = NULL;
    DEFER(json_unref) json_t                    *answer = NULL;
    DEFER(json_unref) json_t *request = json_pack("{s:s, s:b}", "path", path, "look", 1);
    if (bank_client_open(o->socket, &bank) != GZ_OK) return STATUS_FAILED;
    if (bank_client_call(bank, "/control/batches", request, &answer) != GZ_OK) return STATUS_FAILED;
    const json_t *seen = json_object_get(answer, "look");
    const char   *reason = json_string_value(json_object_get(seen, "reason"));
    if (o->json) return json_dumpf(answer, stdout, JSON_INDENT(1)) != 0 || putchar('\n') == EOF;
    if (reason == NULL) {
        puts("该文件由程序导出，或超过 8 MiB：直接按映射读取，无需预览");
        return STATUS_OK;
    }
    if (reason[0] != 0) {
        printf("整个文件将被拒绝：%s\n", reason);
        return STATUS_REFUSED;
    }
    printf("尚未登记。因错误将被退回的行：%lld\n", member_number(seen, "refused"));
    say_reading(json_object_get(seen, "read_as"), stdout);
    say_skipped(json_object_get(seen, "read_as"), stdout);
    return member_number(seen, "refused") > 0 ? STATUS_REFUSED : STATUS_OK;
}

static int run(const struct options *o)
{
    DEFER(bank_client_close) struct bank_client *bank = NULL;
    DEFER(json_unref) json_t                    *answer = NULL;
    char path[PATH_MAX], results[PATH_MAX]; /* the bank has another working folder */
    if (realpath(o->path, path) == NULL) {
        fprintf(stderr, "guzheng submit: 文件或目录 %s 不存在 (no such file or folder)\n", o->path);
        return STATUS_USAGE;
    }
    if (o->look) return look_at_file(o, path);
    if (o->results != NULL && (folder_make(o->results, RESULTS_FOLDER_MODE) != GZ_OK ||
                               realpath(o->results, results) == NULL)) {
        fprintf(stderr, "guzheng submit: 无法建立目录 %s (cannot make the folder)\n", o->results);
        return STATUS_USAGE;
    }
    DEFER(json_unref) json_t *request =
        json_pack("{s:s, s:s*}", "path", path, "results", o->results != NULL ? results : NULL);
    if (request == NULL) {
        fputs("guzheng submit: 路径中有名称不是 UTF-8（很可能是 Windows 的 GBK）："
              "请改名后重新提交 (not UTF-8)\n",
              stderr);
        return STATUS_USAGE;
    }
    if (bank_client_open(o->socket, &bank) != GZ_OK) return STATUS_FAILED;
    const enum gz_err e = bank_client_call(bank, "/control/batches", request, &answer);
    if (e == GZ_IO) /* the bank may have ended in the midst of it */
        fputs("  银行进程恢复后，请重新提交同一批文件：已接收的行可自动识别，不会重复登记。\n"
              "  (hand it in again: nothing is recorded twice)\n",
              stderr);
    if (e != GZ_OK || show(o, answer) != GZ_OK) return STATUS_FAILED;
    if (json_array_size(json_object_get(answer, "files")) == 0) {
        fprintf(stderr, "guzheng submit: %s 中无可提交的文件 (nothing to submit)\n", o->path);
        return STATUS_USAGE;
    }
    if (o->wait && wait_published(bank) != GZ_OK) return STATUS_FAILED;
    return json_integer_value(json_object_get(answer, "defects")) > 0 ? STATUS_REFUSED : STATUS_OK;
}

int command_submit(int argc, char **argv)
{
    struct options o = {0};
    const char    *why = parse(argc, argv, &o);
    if (why != NULL) {
        fprintf(stderr, "%s%s", why, usage);
        return STATUS_USAGE;
    }
    return o.help ? fputs(usage, stdout) < 0 : run(&o);
}
