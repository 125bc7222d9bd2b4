/* guzheng papers: prints a lawsuit's court documents as rows of text, or the validation errors that
 * prevent filing it. See docs/dev/documents.md. */
#include <stdio.h>
#include <string.h>

#include "base/text.h"
#include "cli/commands.h"
#include "cli/print_usage_error.h"
#include "document/court_document_pdf.h"
#include "host/error_text.h"
#include "host/file.h"
#include "host/memory.h"
#include "host/command_line_options.h"
#include "host/stream.h"
#include "litigation/award_elements.h"
#include "litigation/court_document_generator.h"
#include "litigation/suit_check_rules.h"
#include "litigation/suit_json_reader.h"

enum {
    STATUS_REFUSED = 1,
    STATUS_FAILED = 4,
    READ_SIZE = 64 * 1024,
    FORM_FILE_MAX = 1024 * 1024,
    PDF_MODE = 0600,
};

static const char usage[] =
    "usage: guzheng papers complaint|elements|evidence|interest|others [--json | --pdf FILE]\n"
    "                      [--form FILE]\n"
    "       guzheng papers check\n"
    "  从标准输入读一个案件（JSON 对象，见 docs/dev/documents.md），在标准输出写文书的各行；不联网。\n"
    "  complaint  民事起诉状，按案件指明的表格版本\n"
    "  elements   案件要素表\n"
    "  evidence   证据清单\n"
    "  interest   利息计算表\n"
    "  others     送达地址确认书、授权委托书、负责人身份证明书、财产保全申请书\n"
    "  filing     向法院在线提交的申请：成员|类型|内容\n"
    "  site       在法院立案网站上填写的申请：名称|类型|内容\n"
    "  check      提交前的核对：每行 停止|代码|位置|说明，或 提醒|…\n"
    "  --json     同样的各行，附其出处：案件的成员（JSON 指针），\n"
    "             以及证明它的证据的编号\n"
    "  --pdf      将文书按纸面版式输出为 PDF\n"
    "  --form     各行与文字取自该文件，代替内置表格 (data/forms)\n"
    "退出码：0 完成，1 被拒绝，或核对发现须先处理的问题，2 参数错误，4 读写失败\n";

static const struct named_court_document_kind {
    const char              *name;
    enum court_document_kind kind;
} papers[] = {
    {"complaint", PAPER_COMPLAINT}, {"elements", PAPER_ELEMENTS}, {"evidence", PAPER_EVIDENCE},
    {"interest", PAPER_INTEREST},   {"others", PAPER_LETTER},     {"filing", PAPER_FILING},
    {"site", PAPER_SITE},
};

struct suit_documents_command_options {
    const struct named_court_document_kind
               *document; /* The document to print; NULL for the `check` subcommand. */
    /* The file with the complaint form's template; NULL for the built-in form. */
    const char *form_template_path;
    const char *pdf_path; /* The PDF to write; NULL to print rows on standard output. */
    bool        json;
};

/* A parsed suit. Everything derived from it is allocated in `arena`. */
struct parsed_suit_input {
    struct buf                    text, form;
    struct arena                  arena;
    struct suit_document_problems defects;
    struct suit_facts             facts;
};

static void parsed_suit_input_fini(struct parsed_suit_input *s)
{
    buf_fini(&s->text);
    buf_fini(&s->form);
    memory_unmap_arena(&s->arena);
}

/* --- Reading the lawsuit's JSON from standard input ------------------------------------------- */

/* Reads standard input. Stops once the size limit is exceeded, which is enough for the parser to
 * refuse the input. */
static enum gz_err read_stdin_up_to_limit(struct buf *out)
{
    while (out->n <= SUIT_JSON_MAX) {
        TRY(buf_reserve(out, READ_SIZE));
        const size_t n = fread(out->p + out->n, 1, READ_SIZE, stdin);
        out->n += n;
        if (n < READ_SIZE) return ferror(stdin) ? GZ_IO : GZ_OK;
    }
    return GZ_OK;
}

static const char *explain_bad_json(struct bytes text)
{
    if (text.n == 0) return "标准输入为空，请用 < 案件.json 提供 (no input)";
    if (!text_is_utf8(text)) return "案件数据不是 UTF-8 编码，请另存为 UTF-8 (not UTF-8)";
    return "案件数据不是完整的 JSON 对象，请核对括号、引号和逗号；用 json_pp 可找到出错处 (no JSON)";
}

static int print_suit_input_error(const char *why)
{
    fprintf(stderr, "guzheng papers: %s\n", why);
    return STATUS_REFUSED;
}

static int print_size_or_io_error(enum gz_err e)
{
    if (e == GZ_MEMORY)
        return print_suit_input_error(
            "案件数据过大，内存不足；请缩短重复的长文字或分案 (out of memory)");
    if (e == GZ_LIMIT)
        return print_suit_input_error("案件数据超过上限（8 MB 或五十万个值），请分案 (too large)");
    fputs("guzheng papers: 输入或输出失败 (input or output failed)\n", stderr);
    return STATUS_FAILED;
}

/* Reads and parses the suit. Returns STATUS_OK, or the exit status of a failure. */
static int read_suit_from_stdin(struct parsed_suit_input *s)
{
    enum gz_err e = read_stdin_up_to_limit(&s->text);
    if (e != GZ_OK) return print_size_or_io_error(e);
    s->arena = memory_map_arena(suit_json_arena_size(s->text.n));
    s->defects.arena = &s->arena;
    e = s->arena.p == NULL ? GZ_MEMORY
                           : suit_read_from_json(buf_bytes(&s->text), &s->defects, &s->facts);
    if (e == GZ_MALFORMED) return print_suit_input_error(explain_bad_json(buf_bytes(&s->text)));
    return e == GZ_OK ? STATUS_OK : print_size_or_io_error(e);
}

/* --- Writing the lawsuit's documents and errors ----------------------------------------------- */

static int write_buffer_to_stdout(const struct buf *out)
{
    const bool is_done = stream_write(stdout, out) && fflush(stdout) == 0;
    return is_done ? STATUS_OK : print_size_or_io_error(GZ_IO);
}

static int validate_suit_and_print_errors(struct parsed_suit_input *s)
{
    DEFER(buf_fini) struct buf out = {0};
    enum gz_err                e = suit_check_all_rules(&s->facts, &s->defects);
    if (e == GZ_OK) e = suit_problems_format_as_lines(&s->defects, &out);
    if (e != GZ_OK) return print_size_or_io_error(e);
    const int status = write_buffer_to_stdout(&out);
    return status == STATUS_OK && s->defects.blocking_n > 0 ? STATUS_REFUSED : status;
}

static int print_suit_validation_errors(const struct parsed_suit_input *s)
{
    DEFER(buf_fini) struct buf out = {0};
    const enum gz_err          e = suit_problems_format_as_lines(&s->defects, &out);
    if (e != GZ_OK) return print_size_or_io_error(e);
    fprintf(stderr, "guzheng papers: 案件数据有缺漏，未生成文书 (the suit is incomplete):\n%.*s",
            (int)out.n, (const char *)out.p);
    return STATUS_REFUSED;
}

/* Warns if validation errors still prevent filing the lawsuit. Its documents are output anyway, as
 * drafts. */
static int warn_if_filing_is_blocked(struct parsed_suit_input *s)
{
    const enum gz_err e = suit_check_all_rules(&s->facts, &s->defects);
    if (e != GZ_OK) return print_size_or_io_error(e);
    if (s->defects.blocking_n > 0)
        fprintf(stderr,
                "guzheng papers: 有 %zu 项核对未通过，文书暂不能提交，见 guzheng papers check "
                "(a draft: checks failed)\n",
                s->defects.blocking_n);
    return STATUS_OK;
}

static int report_bad_complaint_template(const struct parsed_suit_input              *s,
                                         const struct suit_documents_command_options *o,
                                         const struct template_error                 *fault)
{
    DEFER(buf_fini) struct buf versions = {0};
    if (fault->message != NULL)
        fprintf(stderr, "guzheng papers: %s 第 %zu 行起：%s：%.*s (the form is wrong here)\n",
                o->form_template_path, fault->line, fault->message, (int)fault->offending_text.n,
                (const char *)fault->offending_text.p);
    else if (complaint_template_append_version_list(&versions) == GZ_OK)
        fprintf(stderr,
                "guzheng papers: 没有 %.*s 版的起诉状表格，form 可填：%.*s (no such form)\n",
                (int)s->facts.form.n, (const char *)s->facts.form.p, (int)versions.n,
                (const char *)versions.p);
    return STATUS_REFUSED;
}

static int write_court_document_pdf_file(const struct paper *p, const char *path)
{
    DEFER(fonts_close) struct fonts *fonts = NULL;
    DEFER(buf_fini) struct buf       pdf = {0}, why = {0};
    enum gz_err                      e = fonts_open(NULL, &fonts, &why);
    if (e == GZ_OK) e = court_document_render_pdf(fonts, p, &pdf);
    if (e == GZ_OK) e = file_replace(path, buf_bytes(&pdf), PDF_MODE);
    if (e == GZ_OK) return STATUS_OK;
    fprintf(stderr, "guzheng papers: %s：%.*s%s\n", path, (int)why.n,
            why.n == 0 ? "" : (const char *)why.p, error_text(e));
    return STATUS_FAILED;
}

/* Only some platforms take these elements, and the command does not know where its rows go. */
static enum gz_err drop_award_elements(struct arena *arena, struct paper *filing)
{
    const struct bytes         prefix = BYTES_LIT("elements.");
    struct court_document_row *kept = arena_array(arena, filing->rows_n, sizeof *kept);
    size_t                     n = 0;
    if (kept == NULL) return GZ_MEMORY;
    for (size_t i = 0; i < filing->rows_n; i++) {
        const struct bytes key = filing->rows[i].cells[0];
        if (!bytes_starts(key, prefix) ||
            award_elements_find(bytes_slice(key, prefix.n, key.n)) == AWARD_ELEMENTS)
            kept[n++] = filing->rows[i];
    }
    filing->rows = kept;
    filing->rows_n = n;
    return GZ_OK;
}

static int output_court_document(struct parsed_suit_input                    *s,
                                 const struct suit_documents_command_options *o)
{
    DEFER(buf_fini) struct buf     out = {0};
    const enum court_document_kind kind = o->document->kind;
    struct document_template       form;
    struct template_error          fault = {0};
    struct paper                   paper;
    if (s->defects.n > 0) return print_suit_validation_errors(s);
    const struct bytes own = buf_bytes(&s->form);
    enum gz_err e = document_template_load(kind, s->facts.form, own, &s->arena, &form, &fault);
    if (e == GZ_OK && o->form_template_path != NULL)
        e = document_template_check(&form, &s->arena, &fault);
    if (e == GZ_OK) e = document_make_for_suit(kind, &form, &s->facts, &s->arena, &paper, &fault);
    if (e == GZ_MISSING || e == GZ_MALFORMED) return report_bad_complaint_template(s, o, &fault);
    if (e == GZ_OK && kind == PAPER_FILING && own.n == 0)
        e = drop_award_elements(&s->arena, &paper);
    if (e == GZ_OK && o->pdf_path == NULL)
        e = o->json ? court_document_to_json(&paper, &out)
                    : court_document_to_plain_text(&paper, &out);
    if (e != GZ_OK) return print_size_or_io_error(e);
    const int status = o->pdf_path != NULL ? write_court_document_pdf_file(&paper, o->pdf_path)
                                           : write_buffer_to_stdout(&out);
    return status == STATUS_OK ? warn_if_filing_is_blocked(s) : status;
}

/* --- Parsing the command-line arguments ------------------------------------------------------- */

/* Sets o->document to the court document with this name. The name "check" asks only for validation,
 * and selects no document. Returns false for an unknown name, or if "check" comes with an output
 * option. */
static bool select_document_by_name(const char *name, struct suit_documents_command_options *o)
{
    for (size_t i = 0; i < COUNT_OF(papers); i++)
        if (strcmp(name, papers[i].name) == 0) o->document = &papers[i];
    return o->document != NULL || (strcmp(name, "check") == 0 && !o->json &&
                                   o->form_template_path == NULL && o->pdf_path == NULL);
}

static int read_form_template_file(const char *path, struct buf *out)
{
    if (path == NULL) return STATUS_OK;
    const enum gz_err e = file_read(path, FORM_FILE_MAX, out);
    if (e == GZ_OK && out->n > 0) return STATUS_OK;
    fprintf(stderr,
            "guzheng papers: 表格文件 %s 无法读取、为空或超过 1 MB (cannot read the form)\n", path);
    return STATUS_REFUSED;
}

int command_papers(int argc, char **argv)
{
    DEFER(parsed_suit_input_fini) struct parsed_suit_input s = {0};
    struct suit_documents_command_options                  o = {0};
    bool                                                   is_help = false;

    const struct command_option options[] = {{"json", .flag = &o.json},
                                             {"form", .text = &o.form_template_path},
                                             {"pdf", .text = &o.pdf_path},
                                             {"help", .flag = &is_help, .stops_parsing = true},
                                             {0}};
    if (!options_parse(argc, argv, options)) return print_usage_and_fail(usage);
    if (is_help) return fputs(usage, stdout) < 0;
    if (optind + 1 != argc || (o.json && o.pdf_path != NULL) ||
        !select_document_by_name(argv[optind], &o))
        return print_usage_and_fail(usage);
    int status = read_form_template_file(o.form_template_path, &s.form);
    if (status == STATUS_OK) status = read_suit_from_stdin(&s);
    if (status != STATUS_OK) return status;
    return o.document == NULL ? validate_suit_and_print_errors(&s) : output_court_document(&s, &o);
}
