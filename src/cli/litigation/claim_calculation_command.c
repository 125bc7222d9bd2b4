/* guzheng calc: calculates a suit's claim, fee and deadlines. Input and output are JSON. */
#include <stdio.h>

#include "app/people/user_rules_test_vectors.h"
#include "app/procedure/compliance_case_test_vector.h"
#include "cli/commands.h"
#include "host/error_text.h"
#include "host/command_line_options.h"
#include "litigation/claim_result_json.h"
#include "litigation/court_fee.h"
#include "litigation/deadline/deadline_json.h"
#include "litigation/json_to_struct_reader.h"
#include "litigation/loan/loan_calculation_json.h"

enum { STATUS_REFUSED = 1, STATUS_FAILED = 4, READ_SIZE = 64 * 1024 };

static const char usage[] =
    "usage: guzheng calc claim --json < INPUT\n"
    "       guzheng calc fee --json < INPUT\n"
    "       guzheng calc loan --json < LINES\n"
    "       guzheng calc deadlines --json < LINES\n"
    "       guzheng calc people --json < LINES\n"
    "       guzheng calc operation --json < LINES\n"
    "  从标准输入读一个 JSON 对象，在标准输出写一个 JSON 对象；不联网，不读写文件。\n"
    "  claim  逾期贷款债权：本金、利息、罚息、复利、费用，精确到分，附逐步算式\n"
    "         {\"principal\":\"500000.00\",\"annual_rate\":\"4.35\",\n"
    "          \"interest_from\":\"2024-03-21\",\"maturity\":\"2024-07-01\",\n"
    "          \"cutoff\":\"2024-12-31\"}\n"
    "  fee    财产案件受理费 {\"amount\":\"522978.61\"}\n"
    "         依据%s，自 %s 起施行\n"
    "  loan   由存证记录到欠款：每行一笔贷款 {\"day\",\"records\"}，每行一个结果，\n"
    "         给出逾期起始日、起诉金额和不能起诉的原因\n"
    "  deadlines  各项权利和诉讼事务的届满日：每行一笔贷款 {\"day\",\"events\"}，"
    "每行一个结果\n"
    "  people  当事人登录、应诉、和解的规则：每行一组事件 {\"machine\",\"events\"}，"
    "每行一个结果\n"
    "  operation  投诉、补偿、应急、退出的规则，格式同 people，见 docs/dev/procedures.md\n"
    "  全部成员见 docs/dev/claims.md、docs/dev/deadlines.md 和 docs/dev/court.md。\n"
    "退出码：0 已算出，1 拒绝（{\"errors\":[…]} 列出需修改的内容），2 参数错误，"
    "4 读写失败\n";

static int print_usage(FILE *out, int status)
{
    fprintf(out, usage, court_fee_source, court_fee_in_force_from);
    return status;
}

/* Reads standard input. Stops once the size limit is exceeded, which is enough for the parser to
 * refuse the input. */
static enum gz_err read_stdin_up_to_limit(struct buf *input)
{
    while (input->n <= FORM_DOCUMENT_MAX) {
        TRY(buf_reserve(input, READ_SIZE));
        const size_t n = fread(input->p + input->n, 1, READ_SIZE, stdin);
        input->n += n;
        if (n < READ_SIZE) return ferror(stdin) ? GZ_IO : GZ_OK;
    }
    return GZ_OK;
}

static enum gz_err flush_buffer_to_stdout(struct buf *out)
{
    const size_t n = out->n;
    out->n = 0;
    return n == 0 || fwrite(out->p, 1, n, stdout) == n ? GZ_OK : GZ_IO;
}

/* --- One function per calculation. Each returns GZ_MALFORMED for refused input. --------------- */

static enum gz_err calculate_claim(struct bytes input, struct buf *memory,
                                   struct json_input_errors *refusals, struct buf *out)
{
    struct claim_result result;
    TRY(claim_calculate_from_json(input, memory, refusals, &result));
    struct claim_json_writer writer = {.steps = {.result = &result}};
    for (bool more = true; more;) {
        TRY(claim_json_write_next_chunk(&writer, out, &more));
        TRY(flush_buffer_to_stdout(out));
    }
    return GZ_OK;
}

static enum gz_err calculate_court_fee(struct bytes input, struct buf *memory,
                                       struct json_input_errors *refusals, struct buf *out)
{
    struct court_fee fee;
    TRY(court_fee_calculate_from_json(input, memory, refusals, &fee));
    return court_fee_encode(&fee, out);
}

static enum gz_err calculate_deadlines(struct bytes line, struct loan_calculation_buffers *memory,
                                       struct buf *out)
{
    return deadline_calculate_json(line, &memory->input, out);
}

static enum gz_err run_user_rules_test_vector(struct bytes line, struct loan_calculation_buffers *,
                                              struct buf  *out)
{
    return user_rules_test_vector_run(line, out);
}

static enum gz_err run_compliance_test_vector(struct bytes line, struct loan_calculation_buffers *,
                                              struct buf  *out)
{
    return compliance_test_vector_run(line, out);
}

struct calc_subcommand {
    const char *name;
    enum gz_err (*process_input)(const struct calc_subcommand *c, bool *is_refused);
    /* Called once, with the whole of standard input as `question`. */
    enum gz_err (*calculate)(struct bytes question, struct buf *memory,
                             struct json_input_errors *refusals, struct buf *out);
    enum gz_err (*calculate_line)(struct bytes line, struct loan_calculation_buffers *memory,
                                  struct buf *out);
};

static enum gz_err run_calculation_on_whole_stdin(const struct calc_subcommand *c, bool *is_refused)
{
    DEFER(buf_fini) struct buf question = {0}, memory = {0}, out = {0};
    struct json_input_errors   refusals;
    TRY(read_stdin_up_to_limit(&question));
    const enum gz_err e = c->calculate(buf_bytes(&question), &memory, &refusals, &out);
    *is_refused = e == GZ_MALFORMED;
    TRY(*is_refused ? json_input_errors_encode(&refusals, &out) : e);
    TRY(buf_add_byte(&out, '\n'));
    TRY(flush_buffer_to_stdout(&out));
    return fflush(stdout) == 0 ? GZ_OK : GZ_IO;
}

/* Reads a line without its newline. An overlong line is cut to one byte over the limit, so that it
 * is still refused. */
static enum gz_err read_stdin_line(struct buf *line, bool *is_last)
{
    int c = 0;
    for (line->n = 0; (c = getchar_unlocked()) != EOF && c != '\n';)
        if (line->n <= LOAN_DOCUMENT_MAX) TRY(buf_add_byte(line, (uint8_t)c));
    *is_last = c == EOF;
    return ferror(stdin) ? GZ_IO : GZ_OK;
}

/* Answers each input line and flushes at once, so that a caller can send one loan at a time. Empty
 * lines get no answer. */
static enum gz_err run_calculation_per_stdin_line(const struct calc_subcommand *c, bool *is_refused)
{
    DEFER(buf_fini) struct buf                                           line = {0}, out = {0};
    DEFER(loan_calculation_buffers_fini) struct loan_calculation_buffers memory = {0};
    for (bool is_last = false; !is_last;) {
        TRY(read_stdin_line(&line, &is_last));
        if (line.n == 0 || bytes_eq(buf_bytes(&line), BYTES_LIT("\r"))) continue;
        const enum gz_err e = c->calculate_line(buf_bytes(&line), &memory, &out);
        if (e != GZ_MALFORMED) TRY(e);
        *is_refused |= e == GZ_MALFORMED;
        if (out.n == 0) continue;
        TRY(buf_add_byte(&out, '\n'));
        TRY(flush_buffer_to_stdout(&out));
        if (fflush(stdout) != 0) return GZ_IO;
    }
    return GZ_OK;
}

static const struct calc_subcommand calculations[] = {
    {"claim", run_calculation_on_whole_stdin, .calculate = calculate_claim},
    {"fee", run_calculation_on_whole_stdin, .calculate = calculate_court_fee},
    {"loan", run_calculation_per_stdin_line, .calculate_line = loan_calculate_json},
    {"deadlines", run_calculation_per_stdin_line, .calculate_line = calculate_deadlines},
    {"people", run_calculation_per_stdin_line, .calculate_line = run_user_rules_test_vector},
    {"operation", run_calculation_per_stdin_line, .calculate_line = run_compliance_test_vector},
};

/* Returns the calculation that the command line selects, or NULL if the command line is invalid. */
static const struct calc_subcommand *parse_calc_arguments(int argc, char **argv, bool *is_help)
{
    bool                        has_json = false;
    const struct command_option options[] = {
        {"json", .flag = &has_json}, {"help", .flag = is_help}, {0}};
    if (!options_parse(argc, argv, options)) return NULL;
    if (!has_json || optind + 1 != argc) return NULL;
    for (size_t i = 0; i < COUNT_OF(calculations); i++)
        if (strcmp(argv[optind], calculations[i].name) == 0) return &calculations[i];
    return NULL;
}

int command_calc(int argc, char **argv)
{
    bool                          is_help = false, is_refused = false;
    const struct calc_subcommand *c = parse_calc_arguments(argc, argv, &is_help);
    if (is_help) return print_usage(stdout, STATUS_OK);
    if (c == NULL) return print_usage(stderr, STATUS_USAGE);
    const enum gz_err e = c->process_input(c, &is_refused);
    if (e == GZ_OK) return is_refused ? STATUS_REFUSED : STATUS_OK;
    fprintf(stderr, "guzheng calc: 输入或输出失败：%s\n", error_text(e));
    return STATUS_FAILED;
}
