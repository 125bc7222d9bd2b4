/* guzheng verify: check certificates and originals, off line. docs/spec/verify.md is its page. */
#include <errno.h>
#include <getopt.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>

#include "app/verify/render.h"
#include "cli/commands.h"
#include "cli/verify/verify_folder.h"
#include "cli/verify/verify_receipt.h"
#include "witness/log_search.h"

static const char default_policy[] = "/etc/guzheng/policy";

static const char usage[] =
    "usage: guzheng verify [--policy F] [--json] [--lang zh|en] [--node URL] [--tsa F]\n"
    "                      [--render OUT.pdf] CERT [FILE…]\n"
    "       guzheng verify [--policy F] [--json] [--lang zh|en] FOLDER\n"
    "       guzheng verify [--policy F] [--json] [--lang zh|en] --set CERT… [FILE…]\n"
    "       guzheng verify [--policy F] [--genesis F] [--log URL]… RECEIPT [CERT]\n"
    "  核验存证证书（.gzcert）与原件，除 --node、--log 外不联网。信任策略须来自出具方以外的可信渠道。\n"
    "  CERT      存证证书：.gzcert、证书 PDF 或证据包 (ZIP)\n"
    "  FILE      原件，按内容对应；未给出的，在证书所在目录查找\n"
    "  FOLDER    其中的每份证书，一行一份，并互相比对；原件可以是任何名字，也可在其子目录中\n"
    "  --set     同时核验几份证书与原件，并互相比对\n"
    "  --policy  信任策略或策略历史；默认 /etc/guzheng/policy\n"
    "  --node    查询该节点或法院 (URL)：其副本是否有同一条记录，"
    "此后是否有更正（第 8 项）\n"
    "  --tsa     时间戳机构的根证书，或其目录：据此核验证书所附的时间戳（第 7 项）\n"
    "  --render  将核验过的内容另存为 PDF；PDF 的页面本身从不核验\n"
    "  --json    按 JSON 输出；多份时一行一份，最后一行是汇总\n"
    "  --lang    报告的语言 (en: the report in English; docs/spec/verify.md has all of this)\n"
    "  RECEIPT   银行的回执：是否为该行所签，承诺是否履行。凭该记录的证书，"
    "或凭 --log 所给的\n"
    "            整部日志、几家法院的副本判断；后者可以证明漏记\n"
    "  --genesis 联盟的 genesis.json；默认 /etc/guzheng/genesis.json\n"
    "退出码：0 有效，1 无效、不能核验，或所给文件没有核对，3 尚不完整，或银行自行存证、\n"
    "        未经第三方见证，2 参数错误，或策略不可用\n";

struct arguments {
    const char           *policy, *genesis, *logs[LOG_SEARCH_BASES_MAX];
    size_t                logs_n;
    const char           *render; /* where to write a PDF; NULL: nowhere */
    const char           *tsa;    /* certificates of authorities; NULL: none */
    bool                  is_set;
    struct verify_options options;
};

static int refuse_usage(void)
{
    fputs(usage, stderr);
    return STATUS_USAGE;
}

/* -1: go on; else the exit status. */
static int read_arguments(int argc, char **argv, struct arguments *a)
{
    static const struct option longs[] = {{"policy", required_argument, NULL, 'p'},
                                          {"json", no_argument, NULL, 'j'},
                                          {"lang", required_argument, NULL, 'l'},
                                          {"set", no_argument, NULL, 's'},
                                          {"genesis", required_argument, NULL, 'g'},
                                          {"node", required_argument, NULL, 'n'},
                                          {"log", required_argument, NULL, 'u'},
                                          {"render", required_argument, NULL, 'r'},
                                          {"tsa", required_argument, NULL, 't'},
                                          {"help", no_argument, NULL, 'h'},
                                          {NULL, 0, NULL, 0}};
    for (int c; (c = getopt_long(argc, argv, "", longs, NULL)) != -1;) {
        if (c == 'h') {
            fputs(usage, stdout);
            return STATUS_OK;
        }
        if (c == 'p') a->policy = optarg;
        else if (c == 'g') a->genesis = optarg;
        else if (c == 'n') a->options.node = optarg;
        else if (c == 'u' && a->logs_n < LOG_SEARCH_BASES_MAX) a->logs[a->logs_n++] = optarg;
        else if (c == 'r') a->render = optarg;
        else if (c == 't') a->tsa = optarg;
        else if (c == 'j') a->options.json = true;
        else if (c == 's') a->is_set = true;
        else if (c == 'l' && strcmp(optarg, "zh") == 0) a->options.lang = LANG_ZH;
        else if (c == 'l' && strcmp(optarg, "en") == 0) a->options.lang = LANG_EN;
        else return refuse_usage();
    }
    return optind < argc ? -1 : refuse_usage();
}

/* An editor's doing has a remedy; any other defect is for who publishes the policy. */
static void say_unusable(const char *path, const char *why)
{
    const char *zh = wording_remedy(LANG_ZH, why), *en = wording_remedy(LANG_EN, why);
    fprintf(stderr,
            "guzheng verify: 信任策略 %s 不可用：%s。%s\n  (the policy is unusable: %s; %s)\n",
            path, wording_reason(LANG_ZH, why), zh != NULL ? zh : "请重新从可信的法院或其公告取得",
            why, en != NULL ? en : "take it anew from where you trust");
}

static enum gz_err load_policy(const char *given, struct verify_policy *policy)
{
    const char       *path = given != NULL ? given : default_policy;
    const enum gz_err e = verify_policy_load(path, policy);
    if (e == GZ_IO && given == NULL)
        fprintf(stderr,
                "guzheng verify: 缺少信任策略：未指定 --policy，且 %s 无法读取（%s）。\n"
                "  请从可信的法院或其公告取得本联盟的策略文件，用 --policy 给出；"
                "请勿向出具证书的一方索取。\n"
                "  (no policy: give --policy FILE, taken from a court, not from the certificate's "
                "issuer)\n",
                path, strerror(errno));
    else if (e == GZ_IO)
        fprintf(stderr, "guzheng verify: 信任策略 %s 无法读取：%s (cannot read the policy)\n", path,
                strerror(errno));
    else if (e == GZ_MEMORY)
        fprintf(stderr, "guzheng verify: 信任策略 %s 过大，内存不足 (out of memory)\n", path);
    else if (e != GZ_OK) say_unusable(path, policy->why);
    return e;
}

static enum gz_err load_authorities(const char *path, struct signature_roots **out)
{
    DEFER(buf_fini) struct buf why = {0};
    const enum gz_err          e = path == NULL ? GZ_OK : signature_roots_open(path, out, &why);
    if (e != GZ_OK)
        fprintf(stderr, "guzheng verify: 时间戳机构的证书 %.*s 不可用 (--tsa: no certificate)\n",
                (int)why.n, (const char *)why.p);
    return e;
}

static bool is_folder(const char *path)
{
    struct stat s;
    return stat(path, &s) == 0 && S_ISDIR(s.st_mode);
}

static int say_unreadable(const char *path)
{
    fprintf(stderr, "guzheng verify: 无法读取文件 %s：%s (cannot read)\n", path, strerror(errno));
    return STATUS_USAGE;
}

static int report(const struct verified *v, const struct verify_options *o)
{
    if (o->json) {
        json_t *json = verify_report_json(o->lang, v);
        json_dumpf(json, stdout, JSON_INDENT(1) | JSON_ENSURE_ASCII);
        putchar('\n');
        json_decref(json);
    } else verify_report_print(stdout, o->lang, v);
    return fflush(stdout) == 0 ? (int)verified_result(v) : STATUS_USAGE;
}

/* A page that looks like a certificate is made only of what holds. */
static enum gz_err render(const struct verifier *verifier, const struct verified *v,
                          const char *path)
{
    if (path == NULL) return GZ_OK;
    if (verified_result(v) != VERIFY_INVALID)
        return render_to_file(&v->report, buf_bytes(&verifier->opened.gzcert), path);
    fprintf(stderr, "guzheng verify: 核验不通过，不生成 %s (invalid: nothing is rendered)\n", path);
    return GZ_OK;
}

/* What was given beside a certificate. */
struct given {
    size_t              n;
    const char        **paths;
    struct verify_file *files;
    struct loose_files  loose; /* what lies beside it, in case that an original was not given */
    struct corrections  corrections;
};

static void given_fini(struct given *g)
{
    free(g->paths);
    free(g->files);
    loose_files_fini(&g->loose);
    corrections_fini(&g->corrections);
}

static int say_second_certificate(const char *path)
{
    fprintf(stderr,
            "guzheng verify: %s 也是存证证书，不是原件。一次核验多份证书：加 --set，"
            "或将其放入一个文件夹并给出文件夹 "
            "(a second certificate: use --set or give a folder)\n",
            path);
    return STATUS_USAGE;
}

/* The same certificate in another form says nothing more; any other is no original of the first.
 * STATUS_OK, or what was said on standard error. */
static int take_given(char **paths, size_t n, struct given *g)
{
    DEFER(opened_fini) struct opened first = {0};
    const char                      *why;
    g->paths = calloc(n, sizeof *g->paths);
    g->files = calloc(n, sizeof *g->files);
    if (g->paths == NULL || g->files == NULL) return STATUS_USAGE;
    const bool is_read = n > 1 && form_open(paths[0], &first, &why) == GZ_OK;
    for (size_t i = 1; i < n; i++) {
        if (is_read && form_holds(paths[i], buf_bytes(&first.gzcert))) continue;
        if (form_is_named(paths[i], NULL)) return say_second_certificate(paths[i]);
        if (input_hash(paths[i], &g->files[g->n]) != GZ_OK) return say_unreadable(paths[i]);
        g->paths[g->n++] = paths[i];
    }
    return STATUS_OK;
}

/* Beside the certificate, and in files/ as an unpacked package has them. */
static enum gz_err look_beside(const char *path, struct loose_files *loose)
{
    DEFER(buf_fini) struct buf folder = {0}, files = {0};
    TRY(input_folder(path, &folder));
    TRY(buf_addf(&files, "%s/files%c", (const char *)folder.p, 0));
    const enum gz_err e = loose_files_add_folder(loose, (const char *)folder.p, 0);
    if (e == GZ_MEMORY) return e; /* what cannot be listed is as if nothing lay there */
    return loose_files_add_folder(loose, (const char *)files.p, 0) == GZ_MEMORY ? GZ_MEMORY : GZ_OK;
}

static enum gz_err run_one(struct verifier *verifier, struct given *g, struct verified *v)
{
    TRY(look_beside(v->path, &g->loose));
    verifier->loose = &g->loose;
    TRY(verifier_run(verifier, v));
    if (v->report.result == VERIFY_INVALID) return GZ_OK;
    TRY(corrections_find_beside(v->path, &v->report, verifier->history, &g->corrections));
    v->corrections = g->corrections.list;
    v->corrections_n = g->corrections.n;
    return GZ_OK;
}

static int verify_one(char **paths, size_t n, const struct policy_history *history,
                      const struct arguments *a)
{
    const struct verify_options         *o = &a->options;
    DEFER(verifier_fini) struct verifier verifier = verifier_for(history, o);
    DEFER(given_fini) struct given       g = {0};
    const int                            taken = take_given(paths, n, &g);
    if (taken != STATUS_OK) return taken;
    struct verified v = {
        .path = paths[0], .originals_n = g.n, .original_paths = g.paths, .originals = g.files};
    const enum gz_err e = run_one(&verifier, &g, &v);
    if (e == GZ_IO) return say_unreadable(v.path);
    if (e != GZ_OK) {
        fputs("guzheng verify: 内存不足 (out of memory)\n", stderr);
        return STATUS_USAGE;
    }
    const int status = report(&v, o);
    return render(&verifier, &v, a->render) == GZ_OK ? status : STATUS_USAGE;
}

int command_verify(int argc, char **argv)
{
    DEFER(verify_policy_fini) struct verify_policy       policy = {0};
    DEFER(signature_roots_close) struct signature_roots *authorities = NULL;
    struct arguments                                     a = {0};
    const int                                            status = read_arguments(argc, argv, &a);
    if (status >= 0) return status;
    char **paths = argv + optind;
    size_t n = (size_t)(argc - optind);
    if (load_policy(a.policy, &policy) != GZ_OK) return STATUS_USAGE;
    if (load_authorities(a.tsa, &authorities) != GZ_OK) return STATUS_USAGE;
    a.options.authorities = authorities;
    if (a.render != NULL && (a.is_set || is_folder(paths[0]))) return refuse_usage();
    if (a.is_set) return verify_set_of(paths, n, &policy.history, &a.options);
    if (verify_is_receipt(paths[0])) {
        const struct receipt_request r = {.path = paths[0],
                                          .genesis = a.genesis,
                                          .logs = a.logs,
                                          .logs_n = a.logs_n,
                                          .certificate = n > 1 ? paths[1] : NULL,
                                          .history = &policy.history,
                                          .options = a.options};
        return n > 2 ? refuse_usage() : verify_receipt(&r);
    }
    if (!is_folder(paths[0])) return verify_one(paths, n, &policy.history, &a);
    if (n > 1) return refuse_usage();
    return verify_folder(paths[0], &policy.history, &a.options);
}
