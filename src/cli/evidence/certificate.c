/* guzheng certificate: fetch certificates (and originals) from the running bank. */
#include <getopt.h>
#include <stdio.h>
#include <string.h>
#include <unistd.h>

#include "app/verify/known_kinds.h"
#include "cli/bank_client.h"
#include "cli/commands.h"
#include "cli/evidence/certificate_forms.h"
#include "cli/evidence/voucher_file.h"
#include "host/error_text.h"
#include "host/file.h"
#include "host/json_ref.h"

enum { FOLDER_MODE = 0700, ORIGINAL_URL = 128, STATUS_REFUSED = 1, STATUS_FAILED = 4 };

static const char usage[] =
    "usage: guzheng certificate [--socket PATH] [--disclose a,b|--all|--masked] [-o FILE [--pdf] "
    "[--package] [--vouchers]] ID\n"
    "       guzheng certificate [--socket PATH] [--disclose a,b|--all|--masked] --every|--matter H|"
    "--contract N -o FOLDER [--pdf] [--package]\n"
    "  从运行中的银行进程获取存证证书及其原件。\n"
    "  ID          已存证记录的证据编号 (UUID)\n"
    "  --disclose  向持证人披露的字段，逗号分隔；默认不披露任何字段\n"
    "  --all       披露全部字段\n"
    "  --masked    只披露不须遮盖的字段；其余在 --pdf 的页面上按类别的展示规则遮盖显示\n"
    "  -o FILE     证书写到 FILE（默认为标准输出）；"
    "所披露的原件写在旁边的 files/<FILE 的名字>/\n"
    "  --pdf       另写 FILE.pdf：供阅读和打印的存证证书 (PDF/A-3b)，内附证书本身\n"
    "  --package   另写 FILE.zip：证据包，含证书、PDF 与所披露的原件\n"
    "  --vouchers  另写 FILE.note.pdf 与 FILE.repayments.pdf：该笔贷款的借据与还款明细\n"
    "              (证据包的格式只许有证书与原件，故写在证据包旁边)\n"
    "  --every     全部已存证的记录，每条一份，写入 FOLDER；已有的不重写；所选字段须每条都有\n"
    "  --matter H  同 --every，只限一笔贷款：事项句柄（见 guzheng history）\n"
    "  --contract N  同上，以合同编号指明；文件名为 次序-类别-证据编号，如 003-还款-….gzcert\n"
    "  --socket    银行进程的套接字；默认 $GUZHENG_SOCKET，否则 /run/guzheng/bank.sock\n"
    "  已有的其他文件、披露内容不同的证书，都不会覆盖。文件含个人信息，只有本用户可读 "
    "(0600)。\n"
    "退出码：0 完成，1 拒绝：记录不存在、尚未完成存证、已销毁，或该处已有其他文件，\n"
    "        2 参数错误，4 银行进程无响应，或无法写入\n";

struct options {
    const char *socket, *disclose, *out, *id;
    const char *by, *value; /* of one loan alone: as guzheng find asks for it; or NULL */
    bool        all, masked, every, pdf, package, vouchers, help;
};

static enum gz_err fetch(struct bank_client *bank, const struct options *o, const char *id,
                         json_t **answer)
{
    DEFER(json_unref)
    json_t *request = json_pack("{s:s, s:b, s:b, s:s*}", "id", id, "all", o->all, "masked",
                                o->masked, "disclose", o->disclose);
    return bank_client_call(bank, "/control/certificates", request, answer);
}

static enum gz_err say_odd_answer(void)
{
    fputs("guzheng certificate: 银行进程的响应格式不符合预期 (an unexpected answer)\n", stderr);
    return GZ_MALFORMED;
}

/* The originals that this certificate discloses, as far as they are not there. */
static enum gz_err write_originals(struct bank_client *bank, const char *id,
                                   const struct certificate_files *f, json_t *files)
{
    size_t  i;
    json_t *file;
    json_array_foreach(files, i, file) {
        DEFER(certificate_original_fini) struct certificate_original to = {.fd = -1};
        char                                                         from[ORIGINAL_URL];
        const char    *name = json_string_value(json_object_get(file, "name"));
        const unsigned n = (unsigned)json_integer_value(json_object_get(file, "n"));
        if (name == NULL) return say_odd_answer();
        if (f->is_there && certificate_files_has(f, n, name)) continue;
        snprintf(from, sizeof from, "/control/originals/%s/%u", id, n);
        TRY(certificate_original_open(f, n, name, &to));
        TRY(bank_client_get_file(bank, from, to.fd));
        TRY(certificate_original_finish(&to));
    }
    return GZ_OK;
}

/* Of a loan both are written; of one record its holder would not know. */
static void say_corrected(const char *by)
{
    fprintf(stderr,
            "提示：该记录此后已被更正，证书所载为更正前的内容。请一并出具更正记录的证书：%s "
            "(corrected later: issue that certificate too)\n",
            by);
}

/* A page with nothing on it looks as good as another. */
static void warn_of_nothing(const struct options *o)
{
    if (o->out == NULL || o->all || o->masked || o->disclose != NULL) return;
    fputs("提示：未选择披露字段，证书不含任何字段内容。如需披露全部字段，请加 --all；"
          "仅披露部分字段，请加 --disclose；并更换输出位置后重新获取 "
          "(nothing is disclosed: add --all or --disclose)\n",
          stderr);
}

/* f->path NULL: to standard output, without originals. */
static enum gz_err write_one(struct bank_client *bank, const struct options *o,
                             const struct certificate_forms *forms, const char *id,
                             struct certificate_files *f)
{
    DEFER(json_unref) json_t *answer = NULL;
    if (f->path != NULL) TRY(certificate_files_check(f));
    TRY(fetch(bank, o, id, &answer));
    const char *text = json_string_value(json_object_get(answer, "certificate"));
    if (text == NULL) return say_odd_answer();
    if (f->path == NULL) return fputs(text, stdout) < 0 || fflush(stdout) != 0 ? GZ_IO : GZ_OK;
    TRY(certificate_files_compare(f, text));
    TRY(write_originals(bank, id, f, json_object_get(answer, "files")));
    if (!f->is_there) TRY(certificate_files_finish(f, text));
    const char *by = json_string_value(json_object_get(answer, "corrected_by"));
    TRY(certificate_forms_write(forms, f, o->masked ? json_object_get(answer, "masked") : NULL,
                                by));
    if (by != NULL && !o->every) say_corrected(by);
    return o->vouchers ? voucher_files_of_record(bank, forms->fonts, id, o->masked, f->path)
                       : GZ_OK;
}

static enum gz_err say_folder(const char *folder, enum gz_err e)
{
    if (e != GZ_OK)
        fprintf(stderr, "guzheng certificate: 目录 %s 不可用：%s (unusable folder)\n", folder,
                error_text(e));
    return e;
}

struct progress {
    bool                     is_shown;
    size_t                   seen, written, erased, waiting;
    struct certificate_sheaf sheaf;
};

static void progress_fini(struct progress *p)
{
    certificate_sheaf_fini(&p->sheaf);
}

/* What of all records, or of one loan's, comes after the page before; after NULL: the first. */
static enum gz_err read_page(struct bank_client *bank, const struct options *o, json_t *after,
                             json_t **page)
{
    char path[ORIGINAL_URL] = "/control/records";
    if (o->by != NULL) {
        DEFER(json_unref) json_t *request = json_pack("{s:s, s:s}", "by", o->by, "value", o->value);
        if (after != NULL) json_object_set(request, "after", after);
        return bank_client_call(bank, "/control/find", request, page);
    }
    if (after != NULL)
        snprintf(path, sizeof path, "/control/records?after=%lld",
                 (long long)json_integer_value(after));
    return bank_client_ask(bank, path, page);
}

/* A loan's records are listed from their receipt on, and a certificate is of what is published. */
static bool is_waiting(const json_t *record)
{
    const char *state = json_string_value(json_object_get(record, "state"));
    return state != NULL && strcmp(state, "published") != 0;
}

/* Nothing of a destroyed loan can be disclosed; the bare proof can still be had. */
static bool is_unreadable(const struct options *o, const json_t *record)
{
    return (o->all || o->masked || o->disclose != NULL) &&
           json_is_true(json_object_get(record, "erased"));
}

/* Of a loan asked for by its contract number, whoever opens the folder sees what is what and in
 * which order; one that is there already keeps its name. Everywhere else the evidence number is the
 * name. */
static enum gz_err name_certificate(const struct options *o, const json_t *record, const char *id,
                                    char path[CERTIFICATE_PATH])
{
    const char        *kind = json_string_value(json_object_get(record, "kind"));
    const json_t      *seq = json_object_get(record, "seq");
    const struct bytes label = kind_label(bytes_str(kind == NULL ? "" : kind));
    int                n = snprintf(path, CERTIFICATE_PATH, "%s/%s.gzcert", o->out, id);
    const bool         is_named = o->by != NULL && strcmp(o->by, "contract") == 0 && label.n > 0 &&
                          json_is_integer(seq) && n < CERTIFICATE_PATH && access(path, F_OK) != 0;
    if (is_named)
        n = snprintf(path, CERTIFICATE_PATH, "%s/%03lld-%.*s-%s.gzcert", o->out,
                     (long long)json_integer_value(seq), (int)label.n, (const char *)label.p, id);
    return n < CERTIFICATE_PATH ? GZ_OK : say_folder(o->out, GZ_LIMIT);
}

static enum gz_err write_page(struct bank_client *bank, const struct options *o,
                              const struct certificate_forms *forms, json_t *records,
                              struct progress *p)
{
    size_t  i;
    json_t *record;
    json_array_foreach(records, i, record) {
        char                     path[CERTIFICATE_PATH];
        struct certificate_files f;
        const char              *id = json_string_value(json_object_get(record, "id"));
        if (id == NULL) return say_odd_answer();
        p->waiting += is_waiting(record);
        if (is_waiting(record)) continue;
        p->erased += is_unreadable(o, record);
        if (is_unreadable(o, record)) continue;
        TRY(name_certificate(o, record, id, path));
        TRY(certificate_files_at(path, &f));
        if (!forms->pdf && !forms->package) f.sheaf = &p->sheaf; /* these read it in its place */
        const enum gz_err e = write_one(bank, o, forms, id, &f);
        p->erased += e == GZ_ERASED; /* just now, and said already */
        if (e == GZ_ERASED) continue;
        TRY(e);
        p->seen++;
        p->written += !f.is_there;
        if (p->is_shown) fprintf(stderr, "\r证书 %zu", p->seen);
    }
    return GZ_OK;
}

static enum gz_err write_every(struct bank_client *bank, const struct options *o,
                               const struct certificate_forms *forms)
{
    DEFER(progress_fini)
    struct progress           p = {.is_shown = isatty(STDERR_FILENO) != 0, .sheaf = {.fd = -1}};
    DEFER(json_unref) json_t *after = NULL;
    TRY(say_folder(o->out, folder_make(o->out, FOLDER_MODE)));
    TRY(say_folder(o->out, folder_sweep(o->out)));
    TRY(certificate_sheaf_open(o->out, &p.sheaf));
    for (bool more = true; more;) {
        DEFER(json_unref) json_t *page = NULL;
        TRY(read_page(bank, o, after, &page));
        const enum gz_err e = write_page(bank, o, forms, json_object_get(page, "records"), &p);
        TRY(certificate_sheaf_finish(&p.sheaf)); /* also what was written before an error */
        TRY(e);
        json_decref(after);
        after = json_incref(json_object_get(page, "next"));
        more = json_is_integer(after);
    }
    if (p.is_shown) fputc('\n', stderr);
    if (o->by != NULL && p.seen + p.erased + p.waiting == 0) {
        fputs("guzheng certificate: 未找到该笔贷款的记录，请核对句柄或合同编号 (nothing found)\n",
              stderr);
        return GZ_MISSING;
    }
    if (o->by != NULL && p.seen + p.waiting == 0) {
        fprintf(stderr, "guzheng certificate: %s (erased)\n", error_text(GZ_ERASED));
        return GZ_ERASED;
    }
    if (p.erased > 0) printf("已依法销毁，不再出具：%zu 份 (erased)\n", p.erased);
    if (p.waiting > 0)
        printf("尚未固证，固证后请重新获取：%zu 条 (not published yet)\n", p.waiting);
    printf("存证证书 %zu 份，其中新写 %zu 份：%s\n", p.seen, p.written, o->out);
    return GZ_OK;
}

static bool take_options(int argc, char **argv, struct options *o)
{
    static const struct option longs[] = {
        {"socket", required_argument, NULL, 's'}, {"disclose", required_argument, NULL, 'd'},
        {"all", no_argument, NULL, 'a'},          {"masked", no_argument, NULL, 'm'},
        {"vouchers", no_argument, NULL, 'v'},     {"every", no_argument, NULL, 'e'},
        {"pdf", no_argument, NULL, 'p'},          {"package", no_argument, NULL, 'z'},
        {"matter", required_argument, NULL, 'l'}, {"contract", required_argument, NULL, 'l'},
        {"help", no_argument, NULL, 'h'},         {NULL, 0, NULL, 0}};
    int at = 0;
    for (int c; (c = getopt_long(argc, argv, "o:", longs, &at)) != -1;) {
        if (c == 's') o->socket = optarg;
        else if (c == 'd') o->disclose = optarg;
        else if (c == 'a') o->all = true;
        else if (c == 'm') o->masked = true;
        else if (c == 'v') o->vouchers = true;
        else if (c == 'e') o->every = true;
        else if (c == 'p') o->pdf = true;
        else if (c == 'z') o->package = true;
        else if (c == 'h') o->help = true;
        else if (c == 'o') o->out = optarg;
        else if (c != 'l' || o->by != NULL) return false;
        if (c != 'l') continue;
        o->by = longs[at].name;
        o->value = optarg;
    }
    return true;
}

/* NULL: usable; else what is wrong, a line or nothing. */
static const char *parse(int argc, char **argv, struct options *o)
{
    if (!take_options(argc, argv, o)) return "";
    if (o->by != NULL && o->every)
        return "--every 针对全部贷款，不能与 --matter、--contract 同用\n";
    o->every |= o->by != NULL;
    o->id = optind < argc ? argv[optind] : NULL;
    if (o->help) return NULL;
    if (o->all + o->masked + (o->disclose != NULL) > 1)
        return "--all、--masked 与 --disclose 只能选择一个\n";
    if ((o->pdf || o->package || o->vouchers) && o->out == NULL)
        return "--pdf、--package 与 --vouchers 须用 -o 给出位置\n";
    if (o->every && o->vouchers) return "--vouchers 一次只用于一条记录\n";
    if (o->every && o->out == NULL) return "--every、--matter 与 --contract 须用 -o 给出目录\n";
    if (o->every && optind < argc) return "--every、--matter 与 --contract 不再给出证据编号\n";
    if (!o->every && optind == argc) return "未给出证据编号 ID\n";
    return o->every || optind + 1 == argc ? NULL
                                          : "一次只能获取一份证书：请只给一个 ID，或用 --every\n";
}

static enum gz_err write_given(struct bank_client *bank, const struct options *o,
                               const struct certificate_forms *forms)
{
    struct certificate_files f = {0};
    if (o->out != NULL) TRY(certificate_files_at(o->out, &f));
    TRY(write_one(bank, o, forms, o->id, &f));
    if (o->out != NULL)
        printf("存证证书%s：%s\n", !f.is_there ? "" : "已存在（内容相同，未重写）", o->out);
    return GZ_OK;
}

static int exit_status(enum gz_err e)
{
    if (e == GZ_OK) return STATUS_OK;
    const bool is_refused = e == GZ_MISSING || e == GZ_BUSY || e == GZ_CONFLICT || e == GZ_ERASED;
    return is_refused ? STATUS_REFUSED : STATUS_FAILED;
}

int command_certificate(int argc, char **argv)
{
    DEFER(bank_client_close) struct bank_client *bank = NULL;
    struct options                               o = {0};
    const char                                  *why = parse(argc, argv, &o);
    if (why != NULL) {
        fprintf(stderr, "%s%s", why, usage);
        return STATUS_USAGE;
    }
    if (o.help) return fputs(usage, stdout) < 0;
    if (bank_client_open(o.socket, &bank) != GZ_OK) return STATUS_FAILED;
    DEFER(certificate_forms_fini)
    struct certificate_forms forms = {.pdf = o.pdf, .package = o.package, .vouchers = o.vouchers};
    enum gz_err              e = certificate_forms_open(&forms, bank);
    if (e == GZ_OK) e = o.every ? write_every(bank, &o, &forms) : write_given(bank, &o, &forms);
    if (e == GZ_OK) warn_of_nothing(&o);
    return exit_status(e);
}
