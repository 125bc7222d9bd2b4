/* guzheng recognise: reads a scanned or photographed document by OCR. It needs no bank process. */
#include <stdio.h>
#include <string.h>
#include <unistd.h>

#include "base/text.h"
#include "cli/commands.h"
#include "document/recognition/recognition.h"
#include "host/error_text.h"
#include "host/file.h"
#include "host/json_ref.h"
#include "host/json_type_conversions.h"
#include "host/command_line_options.h"

enum { STATUS_UNREAD = 1, STATUS_FAILED = 4, RULES_MAX = 1024 * 1024, NAME_COLUMNS = 14 };

static const char usage[] =
    "usage: guzheng recognise FILE… [--kind KIND] [--json] [--text] [--engine FOLDER] [--rules F]\n"
    "  识别扫描或拍照的材料：材料类型、各字段及需人工核对的内容。JPEG、PNG、TIFF、BMP、"
    "PDF；无需银行进程。\n"
    "  --kind KIND      按指定类型识别，不自动判断：\n"
    "                  ";

static const char usage_rest[] =
    "\n"
    "  --json           每个文件一行 JSON，"
    "另含各字段在图上的位置（像素）和置信度（百分比）\n"
    "  --text           仅输出按阅读顺序排列的全文\n"
    "  --engine FOLDER  运行库和模型所在目录；默认在程序所在目录查找\n"
    "  --rules F        使用指定的识别规则，代替内置的 data/recognition/papers.yaml\n"
    "退出码：0 全部识别，1 有文件无法读取或无法识别类型，2 参数错误，"
    "4 缺少识别运行库或模型\n";

struct ocr_command_options {
    enum ocr_document_type kind;
    bool                   as_json, as_text, help;
    const char            *engine, *rules;
};

static void print_usage(FILE *out)
{
    (void)fputs(usage, out);
    for (enum ocr_document_type k = RECOGNITION_UNKNOWN + 1; k < RECOGNITION_KINDS_N; k++)
        (void)fprintf(out, " %s %s", ocr_document_type_identifier(k),
                      ocr_document_type_chinese_name(k));
    (void)fputs(usage_rest, out);
}

static bool parse_ocr_command_options(int argc, char **argv, struct ocr_command_options *o)
{
    const char                 *kind = NULL;
    const struct command_option options[] = {{"kind", .text = &kind},
                                             {"json", .flag = &o->as_json},
                                             {"text", .flag = &o->as_text},
                                             {"engine", .text = &o->engine},
                                             {"rules", .text = &o->rules},
                                             {"help", .flag = &o->help, .stops_parsing = true},
                                             {0}};
    if (!options_parse(argc, argv, options)) return false;
    if (o->help) return true;
    if (kind != NULL) o->kind = ocr_document_type_from_name(bytes_str(kind));
    return optind < argc && o->kind != RECOGNITION_KINDS_N;
}

/* Returns the width of the text in terminal columns. */
static size_t terminal_width_of_text(const char *text)
{
    const struct bytes b = bytes_str(text);
    size_t             columns = 0;
    for (size_t at = 0; at < b.n;) columns += text_next_rune(b, &at) >= 0x2e80 ? 2 : 1;
    return columns;
}

static void print_ocr_fields(const char *path, const json_t *document)
{
    size_t       doubts = 0;
    const size_t pages = json_array_size(json_object_get(document, "pages"));
    printf("%s：%s，%zu 页\n", path, json_member_str(document, "label"), pages);
    JSON_EACH(field, json_object_get(document, "fields")) {
        const char *name = json_member_str(field, "name"), *check = json_member_str(field, "check");
        const size_t columns = terminal_width_of_text(name);
        printf("  %s%*s %s", name, columns < NAME_COLUMNS ? (int)(NAME_COLUMNS - columns) : 0, "",
               json_member_str(field, "text"));
        if (*check != 0) printf("  ← %s", check), doubts++;
        (void)putchar('\n');
    }
    JSON_EACH(field, json_object_get(document, "remarks")) {
        printf("  第 %lld 页另有文字：%s\n", (long long)json_member_int(field, "page"),
               json_member_str(field, "text"));
    }
    const json_int_t more = json_member_int(document, "more");
    if (more > 0) printf("  其后另有 %lld 页未读取\n", (long long)more);
    if (doubts > 0) printf("  待核对 %zu 处\n", doubts);
}

static void output_ocr_result(const char *path, json_t *document,
                              const struct ocr_command_options *o)
{
    if (o->as_text) {
        (void)fputs(json_member_str(document, "text"), stdout);
    } else if (o->as_json) {
        (void)json_object_set_new(document, "file", json_string(path));
        (void)json_dumpf(document, stdout, JSON_COMPACT);
        (void)putchar('\n');
    } else print_ocr_fields(path, document);
    (void)fflush(stdout);
}

static void print_file_error(const char *path, enum gz_err e, const struct buf *why)
{
    if (why->n > 0) (void)fprintf(stderr, "%s：%.*s\n", path, (int)why->n, (const char *)why->p);
    else (void)fprintf(stderr, "%s：%s\n", path, error_text(e));
}

static int ocr_and_print_file(struct recognition_engine *r, const char *path,
                              const struct ocr_command_options *o)
{
    DEFER(buf_fini) struct buf file = {0}, why = {0};
    DEFER(json_unref) json_t  *paper = NULL;
    enum gz_err                e = file_read(path, RECOGNITION_FILE_MAX, &file);
    if (e == GZ_LIMIT) (void)buf_add_str(&why, RECOGNITION_TOO_LARGE);
    if (e == GZ_OK) e = recognition_extract_file_fields(r, buf_bytes(&file), o->kind, &paper, &why);
    if (e != GZ_OK) {
        print_file_error(path, e, &why);
        return STATUS_UNREAD;
    }
    output_ocr_result(path, paper, o);
    const bool is_known = strcmp(json_member_str(paper, "kind"), "unknown") != 0;
    return is_known || o->as_text ? STATUS_OK : STATUS_UNREAD;
}

static enum gz_err open_recognition_engine(const struct ocr_command_options *o,
                                           struct recognition_engine       **r)
{
    DEFER(buf_fini) struct buf why = {0}, rules = {0};
    const long                 cores = sysconf(_SC_NPROCESSORS_ONLN);
    enum gz_err e = recognition_open(o->engine, cores < 1 ? 1 : (unsigned)cores, r, &why);
    const char *path = "recognise";
    if (e == GZ_OK && o->rules != NULL) {
        path = o->rules;
        e = file_read(path, RULES_MAX, &rules);
        if (e == GZ_OK) e = recognition_set_rules(*r, buf_bytes(&rules), &why);
    }
    if (e != GZ_OK) print_file_error(path, e, &why);
    return e;
}

int command_recognise(int argc, char **argv)
{
    struct ocr_command_options                          o = {.engine = ""};
    DEFER(recognition_close) struct recognition_engine *r = NULL;
    if (!parse_ocr_command_options(argc, argv, &o)) {
        print_usage(stderr);
        return STATUS_USAGE;
    }
    if (o.help) {
        print_usage(stdout);
        return STATUS_OK;
    }
    if (open_recognition_engine(&o, &r) != GZ_OK) return STATUS_FAILED;
    int status = STATUS_OK;
    for (int i = optind; i < argc; i++) {
        const int one = ocr_and_print_file(r, argv[i], &o);
        if (one != STATUS_OK) status = one;
    }
    return status;
}
