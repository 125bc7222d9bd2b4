/* guzheng robot record: a person works in a browser as always, and it becomes a flow. */
#include <getopt.h>
#include <limits.h>
#include <poll.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "base/text.h"
#include "cli/commands.h"
#include "cli/robot/flow_files.h"
#include "cli/robot/robot_commands.h"
#include "host/error_text.h"
#include "host/file.h"
#include "host/host.h"
#include "host/json_ref.h"
#include "robot/recorder.h"
#include "robot/recorder_browser.h"

enum { STATUS_EMPTY = 1, STATUS_FAILED = 4, FILE_MODE = 0644, LOOK_MS = 150, NAME_SIZE = 128 };

static const char usage[] =
    "usage: guzheng robot record --url ADDRESS -o FLOW.yaml [--set NAME=VALUE]…\n"
    "  打开浏览器窗口，您照常办一遍，每一步都写进流程文件。办完后回到这里按回车，或者关闭浏览器。\n"
    "  密码和账号不写进文件，写作 ${账号.密码} 等。\n"
    "  --set NAME=VALUE  每次不同的值：录制时输入了 VALUE 的地方，流程里写 ${NAME}；可写几个\n"
    "  --values FILE     同上，从 JSON 文件取\n"
    "  --system NAME     系统名称，与登记账号时所用的相同；缺省为网页标题\n"
    "  --purpose WORD    采集 (缺省：看过的内容和表格也要读)、立案 或 查询\n"
    "  --words FILE      词典，缺省为流程旁边的 words.yaml，没有则用程序自带的\n"
    "  --folder FOLDER   浏览器的目录，缺省 var/recorder\n"
    "  --site-roots FILE 本行证书机构的证书 (PEM 或 DER)，用于 https 的系统\n"
    "  --browser PROGRAM、--driver PROGRAM  浏览器和它的驱动，缺省 /usr/bin/chromium、chromedriver\n"
    "  --port PORT       不显示窗口，由别的程序经这个调试端口操作 (自动测试)\n"
    "退出码：0 已写成，1 没有录到什么或不能写，2 用法不对，4 浏览器不能用\n";

struct record_options {
    const char       *url, *out, *system, *words, *folder, *browser, *driver, *site_roots;
    json_t           *values;
    enum flow_purpose purpose;
    uint64_t          port;
    bool              help;
};

static bool take_purpose(const char *text, enum flow_purpose *out)
{
    for (int i = 0; i < FLOW_PURPOSES_N; i++)
        if (strcmp(text, flow_purpose_name((enum flow_purpose)i)) == 0) {
            *out = (enum flow_purpose)i;
            return true;
        }
    return false;
}

static bool take_record_option(struct record_options *o, int c)
{
    switch (c) {
    case 'u': o->url = optarg; return true;
    case 'o': o->out = optarg; return true;
    case 's': return flow_file_set(o->values, optarg);
    case 'v': return flow_file_values(o->values, optarg);
    case 'y': o->system = optarg; return true;
    case 'p': return take_purpose(optarg, &o->purpose);
    case 'w': o->words = optarg; return true;
    case 'f': o->folder = optarg; return true;
    case 'b': o->browser = optarg; return true;
    case 'd': o->driver = optarg; return true;
    case 'P': return text_to_u64(bytes_str(optarg), UINT16_MAX, &o->port) == GZ_OK;
    case 'R': o->site_roots = optarg; return true;
    case 'h': o->help = true; return true;
    default: return false;
    }
}

static bool parse_record_options(int argc, char **argv, struct record_options *o)
{
    static const struct option longs[] = {
        {"url", required_argument, NULL, 'u'},     {"output", required_argument, NULL, 'o'},
        {"set", required_argument, NULL, 's'},     {"values", required_argument, NULL, 'v'},
        {"system", required_argument, NULL, 'y'},  {"purpose", required_argument, NULL, 'p'},
        {"words", required_argument, NULL, 'w'},   {"folder", required_argument, NULL, 'f'},
        {"browser", required_argument, NULL, 'b'}, {"driver", required_argument, NULL, 'd'},
        {"port", required_argument, NULL, 'P'},    {"site-roots", required_argument, NULL, 'R'},
        {"help", no_argument, NULL, 'h'},          {NULL, 0, NULL, 0}};
    for (int c; (c = getopt_long(argc, argv, "o:", longs, NULL)) != -1;)
        if (!take_record_option(o, c)) return false;
    return o->help || (optind == argc && o->url != NULL && o->out != NULL);
}

/* --- what the pages are to know --------------------------------------------------------------- */

/* {"申请": {"标的额": "1"}} → {"name": "申请.标的额", "value": "1", "type": "金额"} */
static void add_values(const struct words *words, const char *path, json_t *value, json_t *out)
{
    json_t            *member;
    const char        *key, *dot = strrchr(path, '.');
    const char        *name = dot == NULL ? path : dot + 1;
    size_t             i;
    char               below[4 * NAME_SIZE];
    const struct word *word = words_get(words, bytes_str(name));
    if (json_is_string(value) && json_string_length(value) > 0)
        json_array_append_new(out,
                              json_pack("{s:s, s:O, s:s}", "name", path, "value", value, "type",
                                        word_sort_name(word == NULL ? WORD_TEXT : word->sort)));
    json_object_foreach(value, key, member) {
        (void)snprintf(below, sizeof below, "%s%s%s", path, *path == 0 ? "" : ".", key);
        add_values(words, below, member, out);
    }
    json_array_foreach(value, i, member) {
        (void)snprintf(below, sizeof below, "%s.%zu", path, i);
        add_values(words, below, member, out);
    }
}

static json_t *known_of(const struct record_options *o, const struct words *words)
{
    json_t *dictionary = json_array(), *values = json_array();
    for (size_t i = 0; i < words_count(words); i++)
        json_array_append_new(dictionary, words_all(words, words_at(words, i)->name));
    add_values(words, "", o->values, values);
    return json_pack("{s:o, s:o}", "dictionary", dictionary, "values", values);
}

/* --- listening -------------------------------------------------------------------------------- */

static volatile sig_atomic_t is_over;

static void end_recording(int signal)
{
    (void)signal;
    is_over = 1;
}

/* Return was pressed. Where nobody can press it, the browser or a signal says when it is over. */
static bool is_return_pressed(void)
{
    static bool   is_open = true;
    struct pollfd p = {.fd = STDIN_FILENO, .events = POLLIN};
    char          text[256];
    if (!is_open) p.fd = -1;
    if (poll(&p, 1, LOOK_MS) <= 0) return false;
    const ssize_t n = read(STDIN_FILENO, text, sizeof text);
    is_open = n > 0;
    return n > 0;
}

static void tell_fault(const json_t *act)
{
    const char *why = json_string_value(json_object_get(act, "why"));
    if (why != NULL) fprintf(stderr, "guzheng robot: 有一步没有录到，请自己补上：%s\n", why);
}

/* *is_there: the browser is still open. */
static enum gz_err listen_to_person(struct recorder_browser *b, struct recorder *r, bool *is_there)
{
    *is_there = true;
    for (bool ends = false; !ends && *is_there;) {
        DEFER(json_unref) json_t *acts = json_array();
        const json_t             *act;
        size_t                    i;
        ends = is_over || is_return_pressed() || is_over;
        *is_there = recorder_browser_listen(b, acts) == GZ_OK;
        json_array_foreach(acts, i, act) {
            tell_fault(act);
            TRY(recorder_take(r, act));
        }
    }
    DEFER(json_unref) json_t *end = json_pack("{s:s}", "act", "end");
    return recorder_take(r, end);
}

/* --- the file --------------------------------------------------------------------------------- */

/* "flows/new.yaml" → "new" */
static void name_flow(const char *path, char out[NAME_SIZE])
{
    const char *slash = strrchr(path, '/');
    const char *name = slash == NULL ? path : slash + 1;
    const char *dot = strrchr(name, '.');
    (void)snprintf(out, NAME_SIZE, "%.*s", (int)(dot == NULL ? strlen(name) : (size_t)(dot - name)),
                   name);
}

static void tell_names(const char *what, const json_t *names)
{
    const json_t *name;
    size_t        i;
    if (json_array_size(names) == 0) return;
    fputs(what, stdout);
    json_array_foreach(names, i, name) printf("%s%s", i == 0 ? "" : "、", json_string_value(name));
    putchar('\n');
}

static void tell_next(const struct record_options *o, const struct recorder *r)
{
    DEFER(json_unref) json_t *literals = recorder_literals(r);
    const char               *name;
    json_t                   *value;
    printf(
        "请打开它改三处：说明，结果（只留要用的），多余的步骤。改完核对：guzheng robot check %s\n",
        o->out);
    tell_names("每次都会照样填写的：", literals);
    json_object_foreach(o->values, name, value)
        if (!recorder_uses(r, name)) printf("%s 没有用到：录制时没有输入过这个值\n", name);
    if (recorder_papers(r) != NULL) {
        char *text = json_dumps(recorder_papers(r), 0);
        printf("要上传的文件写在 JSON 文件里，用 --values 给出，写明路径：{\"材料\": %s}\n",
               text == NULL ? "" : text);
        free(text);
    }
    printf("换一笔试做：guzheng robot dry-run %s --account 账号.yaml", o->out);
    json_object_foreach(o->values, name, value)
        if (json_is_string(value) && recorder_uses(r, name)) printf(" --set %s=…", name);
    printf("\n账号.yaml（先 chmod 600）写 地址: %s，并按“登录”各步所用写 用户、密码 等\n", o->url);
}

static int write_flow(const struct record_options *o, const struct recorder *r,
                      const struct recorder_head *head)
{
    DEFER(buf_fini) struct buf    text = {0}, why = {0};
    DEFER(flow_free) struct flow *flow = NULL;
    enum gz_err                   e = recorder_write(r, head, &text);
    if (e == GZ_OK) e = file_create(o->out, buf_bytes(&text), FILE_MODE);
    if (e != GZ_OK) {
        fprintf(stderr, "guzheng robot: %s: %s\n", o->out, error_text(e));
        return STATUS_EMPTY;
    }
    e = flow_new(o->out, buf_bytes(&text), &flow, &why);
    printf("写成 %s：%zu 步，%s\n", o->out, recorder_count(r),
           e == GZ_OK ? "没有缺陷" : "还有要改的地方：");
    (void)fwrite(why.p, 1, why.n, stdout);
    tell_next(o, r);
    return STATUS_OK;
}

/* Before anybody works for an hour. */
static bool can_write(const char *path)
{
    char        folder[PATH_MAX] = ".";
    const char *slash = strrchr(path, '/');
    if (access(path, F_OK) == 0) {
        fprintf(stderr, "guzheng robot: 已经有 %s：请换一个名称，或先删去它\n", path);
        return false;
    }
    if (slash != NULL) (void)snprintf(folder, sizeof folder, "%.*s", (int)(slash - path + 1), path);
    if (access(folder, W_OK) == 0) return true;
    fprintf(stderr, "guzheng robot: 目录 %s 不存在或不能写入：请先建立它，或换一个目录\n", folder);
    return false;
}

static int record_flow(const struct record_options *o)
{
    DEFER(words_free) struct words                        *words = NULL;
    DEFER(recorder_free) struct recorder                  *r = NULL;
    DEFER(recorder_browser_close) struct recorder_browser *b = NULL;
    DEFER(buf_fini) struct buf                             why = {0};
    char                                                   name[NAME_SIZE];
    bool                                                   is_there = false;
    if (!can_write(o->out)) return STATUS_EMPTY;
    if (flow_file_words(o->words, o->out, &words) != GZ_OK) return STATUS_EMPTY;
    DEFER(json_unref) json_t             *known = known_of(o, words);
    const struct recorder_browser_options options = {.driver = o->driver,
                                                     .program = o->browser,
                                                     .site_roots = o->site_roots,
                                                     .folder = o->folder,
                                                     .url = o->url,
                                                     .known = known,
                                                     .port = (unsigned)o->port};
    if (recorder_new(o->values, o->purpose, &r) != GZ_OK) return STATUS_FAILED;
    if (recorder_browser_open(&options, &b, &why) != GZ_OK) {
        fprintf(stderr, "guzheng robot: %.*s\n", (int)why.n, (const char *)why.p);
        return STATUS_FAILED;
    }
    const int64_t begun = clock_monotonic_ms();
    fputs("请在浏览器里照常办一遍，办完后回到这里按回车。\n", stderr);
    if (listen_to_person(b, r, &is_there) != GZ_OK) return STATUS_FAILED;
    const int64_t             minutes = (clock_monotonic_ms() - begun + 59999) / 60000;
    DEFER(json_unref) json_t *first = recorder_first(r);
    if (first == NULL) {
        fputs("guzheng robot: 没有录到什么：登录以后还要点击或填写\n", stderr);
        return STATUS_EMPTY;
    }
    name_flow(o->out, name);
    json_object_set_new(
        first, "words",
        words_all(words, bytes_str(json_string_value(json_object_get(first, "name")))));
    const struct recorder_head head = {.name = name,
                                       .system = o->system != NULL ? o->system
                                                                   : recorder_browser_title(b),
                                       .minutes = (unsigned)minutes,
                                       .begin = is_there ? recorder_browser_begin(b, first) : NULL};
    return write_flow(o, r, &head);
}

int robot_record(int argc, char **argv)
{
    DEFER(json_unref) json_t *values = json_object();
    struct record_options     o = {.folder = "var/recorder",
                                   .browser = "/usr/bin/chromium",
                                   .driver = "chromedriver",
                                   .values = values};
    const struct sigaction    ends = {.sa_handler = end_recording};
    if (!parse_record_options(argc, argv, &o)) {
        fputs(usage, stderr);
        return STATUS_USAGE;
    }
    if (o.help) return fputs(usage, stdout) < 0;
    (void)sigaction(SIGINT, &ends, NULL);
    (void)sigaction(SIGTERM, &ends, NULL);
    return record_flow(&o);
}
