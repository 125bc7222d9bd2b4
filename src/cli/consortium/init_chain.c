/* guzheng init-chain: from the members' descriptions the files that all of them share. */
#include <getopt.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/text.h"
#include "base/time.h"
#include "cli/commands.h"
#include "cli/consortium/continued_keys.h"
#include "cli/consortium/engine_files.h"
#include "cli/consortium/next_policy.h"
#include "cli/has_option.h"
#include "core/self_signed.h"
#include "host/error_text.h"
#include "host/file.h"
#include "host/host.h"
#include "host/json_ref.h"
#include "host/json_type_conversions.h"
#include "ledger/former_member.h"
#include "ledger/governance.h"
#include "ledger/policy_roster.h"
#include "process/process.h"

enum { STATUS_FAILED = 1, PATH_SIZE = 1024, FOLDER_MODE = 0755, FILE_MODE = 0644 };
enum { MEMBERS_MAX = 64, MEMBER_SIZE_MAX = 64 * 1024, BFT_MEMBERS_MIN = 4 };

struct options {
    const char              *folder, *admit, *without, *url;
    struct continued_options continues;
    size_t                   new_keys_n;
    const char              *new_keys[CONTINUED_KEYS_MAX]; /* files */
    bool                     policy, help;
};

static const char usage[] =
    "usage: guzheng init-chain [--continues LOG --genesis OLD [--at SIZE]]\n"
    "                          --folder C MEMBER.json…\n"
    "       guzheng init-chain --continues LOG --genesis OLD [--at SIZE] --new-keys K\n"
    "                          [--admit 法院.json [--url U]] [--without NAME] --folder C\n"
    "       guzheng init-chain --policy [--without NAME] MEMBER.json…\n"
    "  由各机构的 member.json "
    "汇成联盟链的共同文件：genesis.json、policy、引擎的创世文件、成员表。\n"
    "  任一机构执行一次，其余逐字节取用；成员按机构名排序，与给出的次序无关。\n"
    "  门限为超过三分之二的成员（四家为三家）；少于四家时，任何一家停机都会停链。\n"
    "  --continues  接续单机形式的日志目录 "
    "LOG（先停银行进程，其末检查点须由策略中的全部法院共签），\n"
    "               OLD 为其创世文件；另写出 policy-history.json，旧证书凭它仍可核验\n"
    "               可多次给出：两份银行的 log 各一次。C/log 是所接续的条目\n"
    "  --at         在第 SIZE 条接续，即 guzheng ledger heads 所示达到门限的最后一个检查点；\n"
    "               其后的记录由 guzheng ledger adopt 重新上链\n"
    "  --new-keys   不建联盟链，仍由银行保存账本、法院共签，只换 K 所列的密钥\n"
    "               （guzheng ledger new-keys 的输出）；可多次给出\n"
    "  --admit      与 --new-keys 同用：接纳一家法院（init-court 写出的机构说明）\n"
    "  --url        首家法院加入自行存证的银行时，法院取账本的地址；以后不能改\n"
    "  --without    去掉一家共签方\n"
    "  --compromised  足以达到门限的共签密钥已泄露：旧证书只证明到接续的时间\n"
    "  --policy     只打印下一版信任策略，供 guzheng gov propose close-policy：向这些成员的节点\n"
    "               取得现行策略，再加入其中的新成员和新密钥；MEMBER.json 也可以是 members.json。\n"
    "               通常改用 guzheng gov propose join、leave、rekey\n"
    "退出码：0 完成，1 未完成，2 参数错误\n";

static const char *text_of(const json_t *j, const char *name)
{
    const char *text = json_string_value(json_object_get(j, name));
    return text == NULL ? "" : text;
}

static enum gz_err refuse(const char *file, const char *why)
{
    fprintf(stderr, "guzheng init-chain: %s: %s\n", file, why);
    return GZ_MALFORMED;
}

/* --- members ---------------------------------------------------------------------------------- */

static enum gz_err check_member(const char *file, const json_t *members, const json_t *m)
{
    static const char *const wanted[] = {"organisation", "role", "origin",  "suite",     "url",
                                         "peer",         "log",  "witness", "submission"};
    const json_t            *first = json_array_get(members, 0);
    for (size_t i = 0; i < COUNT_OF(wanted); i++)
        if (text_of(m, wanted[i])[0] == 0) return refuse(file, wanted[i]);
    if (!json_is_object(json_object_get(m, "validator"))) return refuse(file, "validator");
    if (first != NULL && (strcmp(text_of(first, "origin"), text_of(m, "origin")) != 0 ||
                          strcmp(text_of(first, "suite"), text_of(m, "suite")) != 0))
        return refuse(file, "链名或密码套件与其他成员不同 (another origin or suite)");
    return GZ_OK;
}

static enum gz_err add_member(const char *file, json_t *m, json_t *members)
{
    TRY(check_member(file, members, m));
    return json_array_append(members, m) == 0 ? GZ_OK : GZ_MEMORY;
}

/* One member, or the list of all that a folder for everybody has. */
static enum gz_err read_members(const char *file, json_t *members)
{
    DEFER(buf_fini) struct buf text = {0};
    DEFER(json_unref) json_t  *read = NULL;
    json_t                    *m;
    size_t                     i;
    if (file_read(file, MEMBERS_MAX * MEMBER_SIZE_MAX, &text) != GZ_OK)
        return refuse(file, "无法读取 (unreadable)");
    read = json_loadb((const char *)text.p, text.n, JSON_REJECT_DUPLICATES, NULL);
    if (read == NULL) return refuse(file, "不是 JSON");
    if (!json_is_array(read)) return add_member(file, read, members);
    json_array_foreach(read, i, m) TRY(add_member(file, m, members));
    return json_array_size(members) <= MEMBERS_MAX ? GZ_OK : GZ_LIMIT;
}

static int by_name(const void *a, const void *b)
{
    return strcmp(text_of(*(json_t *const *)a, "organisation"),
                  text_of(*(json_t *const *)b, "organisation"));
}

/* Whoever brings the files together in whatever order makes the same bytes of them. */
static enum gz_err sort(json_t *members)
{
    json_t      *list[MEMBERS_MAX];
    const size_t n = json_array_size(members);
    for (size_t i = 0; i < n; i++) list[i] = json_incref(json_array_get(members, i));
    qsort(list, n, sizeof list[0], by_name);
    bool is_good = true;
    for (size_t i = 0; i < n; i++) is_good &= json_array_set_new(members, i, list[i]) == 0;
    return is_good ? GZ_OK : GZ_MEMORY;
}

/* --- the shared files ------------------------------------------------------------------------- */

static enum gz_err add_policy(const json_t *members, struct buf *out)
{
    const size_t n = json_array_size(members);
    size_t       i;
    json_t      *m;
    json_array_foreach(members, i, m)
        TRY(buf_addf(out, "log %s %s\n", text_of(m, "log"), text_of(m, "url")));
    json_array_foreach(members, i, m)
        TRY(buf_addf(out, "witness %s %s %s\n", text_of(m, "organisation"), text_of(m, "witness"),
                     text_of(m, "url")));
    TRY(buf_addf(out, "group members %zu", policy_roster_quorum(ROSTER_CHAIN, n)));
    json_array_foreach(members, i, m) TRY(buf_addf(out, " %s", text_of(m, "organisation")));
    return buf_add_str(out, "\nquorum members\n");
}

static void mark_if_former_member(const json_t *members, json_t *row)
{
    JSON_EACH(m, members)
        if (json_member_is(m, "organisation", text_of(row, "name"))) return;
    json_member_set(row, "role", BYTES_LIT(FORMER_MEMBER_ROLE));
}

/* Of a chain that continues a log: the log's keys for its indexes, the members' own from there on.
 */
static json_t *organisations(const json_t *members, const struct continued_log *log)
{
    json_t *list = log == NULL ? json_array() : continued_log_rows(log), *m;
    size_t  i;
    json_array_foreach(list, i, m) mark_if_former_member(members, m);
    json_array_foreach(members, i, m)
        (void)json_array_append_new(
            list, json_pack("{s:s, s:s, s:s, s:O, s:I, s:n}", "name", text_of(m, "organisation"),
                            "role", text_of(m, "role"), "submission", text_of(m, "submission"),
                            "receipt", json_object_get(m, "receipt"), "from_index",
                            (json_int_t)(log == NULL ? 0 : log->size), "until_index"));
    return list;
}

static json_t *validators(const json_t *members)
{
    json_t *list = json_array(), *m;
    size_t  i;
    char    power[TEXT_U64_SIZE];
    json_array_foreach(members, i, m) {
        json_t *one = json_copy(json_object_get(m, "validator"));
        (void)json_object_set_new(one, "power", json_string(text_of_u64(GOV_VOTER_POWER, power)));
        (void)json_object_set_new(one, "name", json_string(text_of(m, "organisation")));
        (void)json_array_append_new(list, one);
    }
    return list;
}

static enum gz_err put(const char *folder, const char *name, struct bytes content)
{
    char path[PATH_SIZE];
    TRY(path_join(folder, name, path, sizeof path));
    return file_create(path, content, FILE_MODE);
}

static enum gz_err put_json(const char *folder, const char *name, json_t *j)
{
    DEFER(json_unref) json_t  *owned = j;
    DEFER(buf_fini) struct buf text = {0};
    char                      *dumped = owned == NULL ? NULL : json_dumps(owned, JSON_INDENT(1));
    if (dumped == NULL) return GZ_MEMORY;
    const enum gz_err e = buf_addf(&text, "%s\n", dumped);
    free(dumped);
    TRY(e);
    return put(folder, name, buf_bytes(&text));
}

/* What a genesis says. */
struct founding {
    const char                 *origin, *suite, *created_at;
    struct bytes                policy;
    json_t                     *organisations;
    const struct continued_log *log; /* NULL: it begins anew */
};

static enum gz_err put_founding(const char *folder, const struct founding *f)
{
    TRY(put(folder, "policy", f->policy));
    if (f->log != NULL) {
        TRY(put_json(folder, POLICIES_FILE, continued_log_history(f->log, f->policy)));
        TRY(continued_log_export(f->log, folder));
    }
    return put_json(folder, "genesis.json",
                    json_pack("{s:s, s:s, s:s, s:s, s:O, s:s%, s:o}", "type", "guzheng/genesis/v1",
                              "origin", f->origin, "suite", f->suite, "created_at", f->created_at,
                              "organisations", f->organisations, "policy",
                              (const char *)f->policy.p, f->policy.n, "continues",
                              f->log == NULL ? json_null() : continued_log_json(f->log)));
}

static enum gz_err put_genesis(const char *folder, json_t *members, const char *created_at,
                               const struct continued_log *log)
{
    DEFER(buf_fini) struct buf policy = {0};
    DEFER(json_unref) json_t  *rows = organisations(members, log);
    const json_t              *first = json_array_get(members, 0);
    TRY(add_policy(members, &policy));
    const struct founding f = {.origin = text_of(first, "origin"),
                               .suite = text_of(first, "suite"),
                               .created_at = created_at,
                               .policy = buf_bytes(&policy),
                               .organisations = rows,
                               .log = log};
    return put_founding(folder, &f);
}

/* The engine's genesis names ours by its hash, which is known once that is read back and found
 * good. */
static enum gz_err put_engine_genesis(const char *folder, json_t *members, const char *created_at)
{
    DEFER(process_genesis_fini) struct process_genesis g = {0};
    DEFER(buf_fini) struct buf                         text = {0};
    DEFER(json_unref) json_t                          *list = validators(members);
    char                                               path[PATH_SIZE];
    TRY(path_join(folder, "genesis.json", path, sizeof path));
    TRY(process_read_genesis(path, &g));
    TRY(engine_genesis_text(created_at, g.hash, list, &text));
    TRY(put(folder, "engine-genesis.json", buf_bytes(&text)));
    printf("联盟链 %s，创世文件 H(genesis.json) = %s\n"
           "  请各成员当面或以其他可靠途径核对这一摘要 (compare this digest out of band)\n"
           "  成员构成：%s\n",
           g.origin, g.hash,
           genesis_is_declared(&g.genesis)
               ? "与申报一致（银行一家、法院三家）(as declared)"
               : "与申报（银行一家、法院三家）不同，须办理变更 (differs from the declaration)");
    return GZ_OK;
}

static enum gz_err read_all(char **files, size_t n, json_t *members)
{
    for (size_t i = 0; i < n; i++) TRY(read_members(files[i], members));
    return sort(members);
}

static enum gz_err make(const struct options *o, char **files, size_t n)
{
    DEFER(continued_log_fini) struct continued_log log = {0};
    DEFER(json_unref) json_t                      *members = json_array();
    char                                           created_at[TIME_TEXT_SIZE];
    (void)time_encode(clock_now(), 0, created_at);
    TRY(read_all(files, n, members));
    const bool continues = o->continues.folders_n > 0;
    if (continues) TRY(continued_log_read(&o->continues, &log));
    if (continues &&
        strcmp(text_of(json_array_get(members, 0), "origin"), log.sides.genesis.origin) != 0)
        return refuse(files[0], "链名与所接续的日志不同 (another origin than the log's)");
    TRY(folder_make(o->folder, FOLDER_MODE));
    TRY(put_genesis(o->folder, members, created_at, continues ? &log : NULL));
    TRY(put_engine_genesis(o->folder, members, created_at));
    if (json_array_size(members) < BFT_MEMBERS_MIN)
        fprintf(stderr,
                "guzheng init-chain: 只有 %zu 家成员，任何一家停机都会停链 (no fault is "
                "tolerated)\n",
                json_array_size(members));
    return put_json(o->folder, "members.json", json_incref(members));
}

/* --- a witnessed log under new keys ----------------------------------------------------------- */

static enum gz_err print_continued(const char *folder, const struct continued_keys *keys)
{
    DEFER(process_genesis_fini) struct process_genesis g = {0};
    char                                               path[PATH_SIZE];
    TRY(path_join(folder, "genesis.json", path, sizeof path));
    TRY(process_read_genesis(path, &g));
    printf("账本 %s 在第 %llu 条接续，信任策略第 %llu 版，创世文件 H(genesis.json) = %s\n"
           "  请各成员当面或以其他可靠途径核对这一摘要 (compare this digest out of band)\n",
           g.origin, (unsigned long long)g.genesis.continues.size,
           (unsigned long long)g.genesis.continues.policy_version, g.hash);
    continued_keys_print(keys);
    continued_members_print(&keys->members, &g.genesis, stdout);
    if (keys->members.witness.name[0] != 0)
        printf("新法院执行 guzheng init-court --join %s\n", folder);
    printf("下一步：将目录 %s 原样交给各方（其中不含私钥）。银行、各法院、"
           "受理平台各自停止进程后执行\n"
           "  guzheng ledger adopt %s --config 配置文件 --by 经办人\n"
           "  核验证书的人此后用 %s/" POLICIES_FILE "，由各法院公布\n",
           folder, folder, folder);
    return GZ_OK;
}

/* A certificate has one checkpoint. Once a court has signed, that is the court's, and a time stamp
 * on the bank's earlier checkpoint no longer fits. */
static void warn_of_earlier_timestamps(const struct continued_log  *log,
                                       const struct continued_keys *keys)
{
    const bool admits_court = keys->members.witness.name[0] != 0;
    if (!admits_court || !policy_is_self_signed(log->sides.genesis.genesis.policy)) return;
    puts("注意：法院共签后，重新出具的证书不再附有此前的时间戳；已导出的证书不受影响。\n"
         "  配置过 tsa_url 而尚未导出的，请暂缓 ledger adopt：启动银行进程，执行\n"
         "  guzheng certificate --all --every -o 目录\n"
         "  并长期保存该目录，再停止进程，换一个 --folder 重新执行本命令");
}

static enum gz_err make_witnessed(const struct options *o)
{
    DEFER(continued_log_fini) struct continued_log log = {0};
    DEFER(buf_fini) struct buf                     policy = {0};
    DEFER(json_unref) json_t                      *rows = NULL;
    struct continued_keys                          keys = {0};
    char                                           created_at[TIME_TEXT_SIZE];
    for (size_t i = 0; i < o->new_keys_n; i++) TRY(continued_keys_read(o->new_keys[i], &keys));
    TRY(continued_members_read(o->admit, o->without, &keys.members));
    TRY(continued_members_set_log_url(o->url, &keys.members));
    TRY(continued_log_read(&o->continues, &log));
    TRY(continued_keys_apply(&keys, &log, &policy, &rows));
    const struct founding f = {.origin = log.sides.genesis.origin,
                               .suite = suite_name(log.sides.genesis.genesis.suite),
                               .created_at = time_encode(clock_now(), 0, created_at),
                               .policy = buf_bytes(&policy),
                               .organisations = rows,
                               .log = &log};
    TRY(folder_make(o->folder, FOLDER_MODE));
    TRY(put_founding(o->folder, &f));
    warn_of_earlier_timestamps(&log, &keys);
    return print_continued(o->folder, &keys);
}

/* --- the next policy -------------------------------------------------------------------------- */

static enum gz_err leave_out(const char *name, json_t *members)
{
    for (size_t i = 0; i < json_array_size(members); i++)
        if (strcmp(text_of(json_array_get(members, i), "organisation"), name) == 0)
            return json_array_remove(members, i) == 0 ? GZ_OK : GZ_MEMORY;
    return refuse(name, "不在成员之中 (no such member)");
}

static enum gz_err print_policy(const struct options *o, char **files, size_t n)
{
    DEFER(json_unref) json_t  *members = json_array();
    DEFER(buf_fini) struct buf text = {0};
    TRY(read_all(files, n, members));
    const enum gz_err e = next_policy_from_descriptions(members, o->without, &text);
    if (e == GZ_MISSING) {
        fputs("guzheng init-chain: 未能从节点取得现行策略，只按这些文件生成：表决前请以 "
              "guzheng gov status 核对密钥\n",
              stderr);
        if (o->without != NULL) TRY(leave_out(o->without, members));
    }
    TRY(e == GZ_MISSING ? add_policy(members, &text) : e);
    return fwrite(text.p, 1, text.n, stdout) == text.n ? GZ_OK : GZ_IO;
}

/* --- arguments -------------------------------------------------------------------------------- */

static bool take_option(struct options *o, int c)
{
    struct continued_options *log = &o->continues;
    if (c == 'f') o->folder = optarg;
    else if (c == 'c' && log->folders_n < LOG_SIDES_MAX) log->folders[log->folders_n++] = optarg;
    else if (c == 'g') log->genesis = optarg;
    else if (c == 'a')
        return text_to_u64(bytes_str(optarg), INT64_MAX, &log->at) == GZ_OK && log->at > 0;
    else if (c == 'x') log->is_compromised = true;
    else if (c == 'k' && o->new_keys_n < CONTINUED_KEYS_MAX) o->new_keys[o->new_keys_n++] = optarg;
    else if (c == 'p') o->policy = true;
    else if (c == 'A') o->admit = optarg;
    else if (c == 'u') o->url = optarg;
    else if (c == 'w') o->without = optarg;
    else return false;
    return true;
}

static bool parse(int argc, char **argv, struct options *o)
{
    static const struct option longs[] = {
        {"folder", required_argument, NULL, 'f'},   {"continues", required_argument, NULL, 'c'},
        {"genesis", required_argument, NULL, 'g'},  {"at", required_argument, NULL, 'a'},
        {"new-keys", required_argument, NULL, 'k'}, {"compromised", no_argument, NULL, 'x'},
        {"policy", no_argument, NULL, 'p'},         {"without", required_argument, NULL, 'w'},
        {"help", no_argument, NULL, 'h'},           {"admit", required_argument, NULL, 'A'},
        {"url", required_argument, NULL, 'u'},      {NULL, 0, NULL, 0}};
    for (int c; (c = getopt_long(argc, argv, "", longs, NULL)) != -1;) {
        if (c == 'h') return o->help = true;
        if (!take_option(o, c)) return false;
    }
    const struct continued_options *log = &o->continues;
    const bool                      continues = log->folders_n > 0;
    if ((argc == optind) != (o->new_keys_n > 0) || argc - optind > MEMBERS_MAX) return false;
    if (continues != (log->genesis != NULL)) return false;
    if (!continues && (log->at > 0 || log->is_compromised || o->new_keys_n > 0)) return false;
    if (o->new_keys_n > 0) return o->folder != NULL && !o->policy;
    if (o->admit != NULL || o->url != NULL) return false;
    if (o->policy) return o->folder == NULL && !continues;
    return o->folder != NULL && o->without == NULL;
}

int command_init_chain(int argc, char **argv)
{
    if (has_option(argc, argv, "--witnessed")) return command_init_witnessed(argc, argv);
    struct options o = {0};
    if (!parse(argc, argv, &o)) {
        fputs(usage, stderr);
        return STATUS_USAGE;
    }
    if (o.help) return printf("%s%s", init_witnessed_usage, usage) < 0;
    const size_t      n = (size_t)(argc - optind);
    const enum gz_err e = o.new_keys_n > 0 ? make_witnessed(&o)
                                           : (o.policy ? print_policy : make)(&o, argv + optind, n);
    if (e == GZ_OK) return STATUS_OK;
    const bool is_told =
        (o.policy || o.continues.folders_n > 0) && (e == GZ_MISMATCH || e == GZ_MISSING);
    fprintf(stderr, "guzheng init-chain: 未完成：%s\n", is_told ? "原因见上" : error_text(e));
    return STATUS_FAILED;
}
