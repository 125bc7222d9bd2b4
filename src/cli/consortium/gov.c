/* guzheng gov: the consortium's own affairs, decided by its members' votes on the chain. */
#include <getopt.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "api/consortium/governance_json.h"
#include "base/text.h"
#include "cli/commands.h"
#include "cli/consortium/gov_client.h"
#include "cli/consortium/gov_text.h"
#include "cli/consortium/next_policy.h"
#include "core/base64.h"
#include "host/file.h"
#include "host/json_ref.h"
#include "host/json_type_conversions.h"

enum { STATUS_REFUSED = 1, MEMBER_MAX = 64 * 1024 };

static const char usage[] =
    "usage: guzheng gov status|log|policy [--json] (--member F | --url URL)\n"
    "       guzheng gov propose ACT [NAME] [OPTION…] --member F\n"
    "       guzheng gov vote N yes|no --member F\n"
    "       guzheng gov withdraw N --member F\n"
    "  联盟事务由各成员在链上表决：4 家中 3 家赞成即通过并生效；每项提案、每张票、每个结果\n"
    "  （未通过的也在内）都永久记录。一票投出不可更改；提出者即为赞成。\n"
    "  status   成员、角色、密钥及其有效范围，待表决的提案、其启用和停用的密钥及各成员的投票\n"
    "  log      全部已执行的声明及其结果\n"
    "  propose  join --new M              接纳 M (member.json) 所述机构，并列入信任策略\n"
    "           leave NAME                除名，并从信任策略中去掉\n"
    "           rekey --new M             换用 M (guzheng ledger new-keys 的输出) 中的新密钥\n"
    "           freeze|unfreeze NAME      冻结、解冻其提交；仍可表决\n"
    "           suspend|reinstate NAME    暂停、恢复：暂停期间不能提交，也没有表决权\n"
    "           以下各项只改成员或只改策略：\n"
    "           remove NAME               除名：失去表决权，交易密钥失效；其共签仍然有效\n"
    "           rotate-key NAME --new V   更换交易密钥：V 为新公钥 (guzheng keygen --purpose\n"
    "                                     submission)；生效后以 --key 给出新私钥\n"
    "           admit --new M [--roles R] 接纳 M (member.json) 所述机构；R 如 submit,witness，\n"
    "                                     默认 submit,validate,witness；"
    "只观察者为 supervise\n"
    "           close-policy rotated|compromised --new POLICY\n"
    "                                     结束现行信任策略，改用 POLICY；不得含已停用的密钥\n"
    "                                     compromised: 旧策略中有密钥泄露\n"
    "  policy   供核验者使用的策略历史：guzheng verify --policy；接续单机日志的链，若节点的创世文件\n"
    "           旁没有 guzheng init-chain 所写的 policy-history.json，以 --before 给出\n"
    "  --member F    本机构的目录（guzheng init-node 所建），以其中的交易私钥签名\n"
    "  --url URL     节点地址；默认为本机构自己的节点\n"
    "  --key K       现行的交易私钥，若已不是 F/submission.pem\n"
    "  --compromised leave、rekey：泄露的共签密钥已足以达到门限，旧证书只证明到更换的时间\n"
    "  --engine KEY  suspend、remove、leave：其引擎公钥 (base64)；默认从引擎的创世文件中查找\n"
    "退出码：0 完成，1 被拒绝或无响应，2 参数错误\n";

struct options {
    const char *engine, *news, *roles; /* news: a public key, a member.json, or a policy */
    const char *before;                /* of the policy history */
    bool        as_json, help, is_compromised;
    char      **words; /* behind the command's own name */
    size_t      words_n;
};

/* --- looking ---------------------------------------------------------------------------------- */

static void print_json(const json_t *j)
{
    char *line = json_dumps(j, JSON_COMPACT);
    if (line != NULL) printf("%s\n", line);
    free(line);
}

static enum gz_err show_state(struct gov_client *c, const struct options *o)
{
    if (o->as_json) print_json(c->state);
    else gov_text_state(c->state);
    return GZ_OK;
}

static enum gz_err show_log(struct gov_client *c, const struct options *o)
{
    json_int_t next = 0;
    for (bool more = true; more;) {
        DEFER(json_unref) json_t *page = NULL;
        const json_t             *s;
        size_t                    i;
        char                      path[64];
        (void)snprintf(path, sizeof path, "/governance/log?from=%lld", (long long)next);
        TRY(gov_client_get(c, path, &page));
        json_array_foreach(json_object_get(page, "statements"), i, s) {
            if (o->as_json) print_json(s);
            else gov_text_statement(s);
        }
        more = json_is_integer(json_object_get(page, "next"));
        next = json_integer_value(json_object_get(page, "next"));
    }
    return GZ_OK;
}

static enum gz_err say_bad(const char *what, const char *why)
{
    fprintf(stderr, "guzheng gov: %s %s\n", what, why);
    return GZ_MALFORMED;
}

/* The log's versions, which a chain that goes on from it does not know; then the chain's. */
static enum gz_err put_before(const char *path, json_t *history)
{
    DEFER(buf_fini) struct buf text = {0};
    DEFER(json_unref) json_t  *old = NULL;
    json_t                    *versions = json_object_get(history, "versions"), *v;
    const json_t              *first = json_object_get(json_array_get(versions, 0), "version");
    size_t                     i;
    if (file_read(path, POLICY_HISTORY_MAX, &text) == GZ_OK)
        old = json_loadb((const char *)text.p, text.n, 0, NULL);
    json_array_foreach(json_object_get(old, "versions"), i, v)
        if (json_integer_value(json_object_get(v, "version")) < json_integer_value(first) &&
            json_array_insert(versions, i, v) != 0)
            return GZ_MEMORY;
    return old == NULL ? say_bad(path, "不是策略历史") : GZ_OK;
}

/* Only what a verifier accepts is handed out. */
static enum gz_err show_policy(struct gov_client *c, const struct options *o)
{
    DEFER(json_unref) json_t  *history = NULL;
    DEFER(buf_fini) struct buf memory = {0};
    struct policy_history      again;
    const char                *why = "";
    TRY(gov_client_get(c, "/policy-history", &history));
    if (o->before != NULL) TRY(put_before(o->before, history));
    char *text = json_dumps(history, JSON_INDENT(1));
    if (text == NULL) return GZ_MEMORY;
    const size_t room = policy_arena_size(strlen(text));
    enum gz_err  e = buf_reserve(&memory, room);
    struct arena arena = {memory.p, 0, e == GZ_OK ? room : 0};
    if (e == GZ_OK) e = policy_history_decode(bytes_str(text), &arena, &again, &why);
    if (e == GZ_OK) printf("%s\n", text);
    else (void)!say_bad("策略历史不可用（接续单机日志的链须给出 --before）：", why);
    free(text);
    return e;
}

/* --- stating ---------------------------------------------------------------------------------- */

static enum gz_err send(struct gov_client *c, const struct options *o, struct gov_tx *tx)
{
    DEFER(json_unref) json_t *made = NULL;
    TRY(gov_client_open_key(c));
    TRY(gov_client_send(c, tx, &made));
    if (o->as_json) print_json(made);
    else gov_text_statement(made);
    if (o->as_json || tx->statement.verb != GOV_PROPOSE) return GZ_OK;
    DEFER(json_unref) json_t *state = NULL;
    if (gov_client_get(c, "/governance", &state) == GZ_OK)
        gov_text_change(state, gov_text_find_open(state, json_member_int(made, "proposal")));
    return GZ_OK;
}

static bool is_validator(const json_t *member)
{
    JSON_EACH(role, json_object_get(member, "roles"))
        if (bytes_eq(json_string_bytes(role), BYTES_LIT("validate"))) return true;
    return false;
}

/* Of a member that the state has no engine key of: the chain's beginning names it. */
static enum gz_err add_engine(struct gov_client *c, const struct options *o, struct gov_act *a)
{
    const json_t *m = gov_client_find(c, a->target);
    const bool    is_known = json_is_string(json_object_get(m, "engine"));
    if (a->kind != GOV_SUSPEND && a->kind != GOV_REMOVE) return GZ_OK;
    if (m == NULL || (o->engine == NULL && (is_known || !is_validator(m)))) return GZ_OK;
    a->has_engine = true;
    if (o->engine == NULL) return gov_client_find_engine(c, a->target, a->engine);
    return base64_decode_exact(BASE64_STD_PADDED, bytes_str(o->engine), a->engine,
                               sizeof a->engine);
}

/* "submit,witness"; 0: one of them is no role. */
static uint32_t read_roles(const char *text)
{
    char     words[64];
    char    *rest = words;
    uint32_t all = 0;
    if ((size_t)snprintf(words, sizeof words, "%s", text) >= sizeof words) return 0;
    for (char *word; (word = strsep(&rest, ",")) != NULL;) {
        const uint32_t one = governance_role_of(word);
        if (one == 0) return 0;
        all |= one;
    }
    return all;
}

/* What a new member has said of itself, without secrets (guzheng init-node). */
static enum gz_err add_newcomer(const struct options *o, struct gov_act *a)
{
    DEFER(buf_fini) struct buf text = {0};
    DEFER(json_unref) json_t  *m = NULL;
    const char                *name = NULL, *key = NULL, *engine = NULL;
    a->roles = read_roles(o->roles == NULL ? "submit,validate,witness" : o->roles);
    if (a->roles == 0) return say_bad(o->roles, "不是角色：submit、validate、witness、supervise");
    if (file_read(o->news, MEMBER_MAX, &text) == GZ_OK)
        m = json_loadb((const char *)text.p, text.n, 0, NULL);
    if (json_unpack(m, "{s:s, s:s, s:{s:{s:s}}}", "organisation", &name, "submission", &key,
                    "validator", "pub_key", "value", &engine) != 0 ||
        strlen(name) > GOV_NAME_MAX || key_decode(bytes_str(key), &a->key) != GZ_OK)
        return say_bad(o->news, "不是 guzheng init-node 写出的 member.json");
    strcpy(a->target, name);
    a->has_engine = (a->roles & GOV_VALIDATES) != 0;
    if (!a->has_engine) return GZ_OK;
    return base64_decode_exact(BASE64_STD_PADDED, bytes_str(engine), a->engine, sizeof a->engine);
}

static enum gz_err add_act(struct gov_client *c, const struct options *o, struct gov_act *a)
{
    if (a->kind == GOV_ADMIT) return add_newcomer(o, a);
    strcpy(a->target, o->words[2]);
    if (a->kind == GOV_ROTATE_KEY && key_decode(bytes_str(o->news), &a->key) != GZ_OK)
        return say_bad(o->news, "不是公钥 (vkey)");
    return add_engine(c, o, a);
}

/* The node would refuse an unusable one too, but not say why. */
static enum gz_err read_policy(const char *path, struct buf *text)
{
    DEFER(buf_fini) struct buf memory = {0};
    const struct policy       *policy = NULL;
    const char                *why = "";
    const size_t               room = policy_arena_size(GOV_POLICY_SIZE_MAX);
    if (file_read(path, GOV_POLICY_SIZE_MAX, text) != GZ_OK) return say_bad(path, "无法读取或过大");
    TRY(buf_reserve(&memory, room));
    struct arena arena = {memory.p, 0, room};
    return policy_decode(buf_bytes(text), &arena, &policy, &why) == GZ_OK ? GZ_OK
                                                                          : say_bad(path, why);
}

static bool member_change_of(const char *word, enum member_change *out)
{
    static const char *const words[] = {
        [MEMBER_JOINS] = "join", [MEMBER_LEAVES] = "leave", [MEMBER_REKEYS] = "rekey"};
    for (size_t i = 0; i < COUNT_OF(words); i++)
        if (strcmp(words[i], word) == 0) {
            *out = (enum member_change)i;
            return true;
        }
    return false;
}

static enum gz_err propose_change(struct gov_client *c, const struct options *o,
                                  enum member_change change)
{
    DEFER(next_policy_fini) struct next_policy next = {0};
    struct gov_tx                              tx = {.statement = {.verb = GOV_PROPOSE}};
    struct gov_act                            *a = &tx.statement.act;
    TRY(next_policy_plan(c->state, change, change == MEMBER_LEAVES ? o->words[2] : o->news, &next));
    if (o->is_compromised && next.version == 0)
        return say_bad("--compromised", "不适用：本提案不改变共签密钥");
    a->kind = next.kind;
    if (a->kind == GOV_ADMIT || a->kind == GOV_REMOVE) TRY(add_act(c, o, a));
    if (a->kind == GOV_ROTATE_KEY) {
        memcpy(a->target, next.submission.name, GOV_NAME_MAX);
        a->key = next.submission;
    }
    a->version = next.version;
    a->how = o->is_compromised ? GOV_COMPROMISED : GOV_ROTATED;
    tx.policy_text = buf_bytes(&next.text);
    return send(c, o, &tx);
}

static enum gz_err propose(struct gov_client *c, const struct options *o)
{
    enum member_change change;
    if (member_change_of(o->words[1], &change)) return propose_change(c, o, change);
    DEFER(buf_fini) struct buf text = {0};
    struct gov_tx              tx = {.statement = {.verb = GOV_PROPOSE}};
    struct gov_act            *a = &tx.statement.act;
    (void)governance_act_of(o->words[1], &a->kind);
    if (a->kind != GOV_CLOSE_POLICY) {
        TRY(add_act(c, o, a));
        return send(c, o, &tx);
    }
    const json_t *version = json_object_get(c->state, "policy_version");
    a->version = (uint64_t)json_integer_value(version);
    a->how = strcmp(o->words[2], "rotated") == 0 ? GOV_ROTATED : GOV_COMPROMISED;
    TRY(read_policy(o->news, &text));
    tx.policy_text = buf_bytes(&text);
    return send(c, o, &tx);
}

/* Whatever else is wrong with a vote, the node says. */
static enum gz_err check_proposal_deserves_yes(const struct gov_client *c, uint64_t number)
{
    const json_t *proposal = gov_text_find_open(c->state, (json_int_t)number);
    if (gov_text_is_outdated(c->state, proposal)) return say_bad("该提案", GOV_TEXT_OUTDATED);
    return gov_client_check_engine(c, json_object_get(proposal, "act"));
}

static enum gz_err vote(struct gov_client *c, const struct options *o)
{
    struct gov_tx tx = {.statement = {.verb = GOV_VOTE}};
    tx.statement.is_yes = strcmp(o->words[2], "yes") == 0;
    (void)text_to_u64(bytes_str(o->words[1]), INT64_MAX, &tx.statement.proposal);
    if (tx.statement.is_yes) TRY(check_proposal_deserves_yes(c, tx.statement.proposal));
    return send(c, o, &tx);
}

static enum gz_err take_back(struct gov_client *c, const struct options *o)
{
    struct gov_tx tx = {.statement = {.verb = GOV_WITHDRAW}};
    (void)text_to_u64(bytes_str(o->words[1]), INT64_MAX, &tx.statement.proposal);
    return send(c, o, &tx);
}

/* --- the table -------------------------------------------------------------------------------- */

static bool is_number(const char *word)
{
    uint64_t n;
    return text_to_u64(bytes_str(word), INT64_MAX, &n) == GZ_OK;
}

static bool is_member_change(const struct options *o, enum member_change change)
{
    if (o->roles != NULL) return false;
    if (change != MEMBER_LEAVES) return o->words_n == 2 && o->news != NULL;
    return o->words_n == 3 && o->news == NULL && strlen(o->words[2]) <= GOV_NAME_MAX;
}

static bool is_proposal(const struct options *o)
{
    enum gov_act_kind  kind;
    enum member_change change;
    if (o->words_n < 2) return false;
    if (member_change_of(o->words[1], &change)) return is_member_change(o, change);
    if (o->is_compromised || !governance_act_of(o->words[1], &kind)) return false;
    const bool has_news = kind == GOV_ADMIT || kind == GOV_ROTATE_KEY || kind == GOV_CLOSE_POLICY;
    if (has_news != (o->news != NULL)) return false;
    if (kind == GOV_ADMIT) return o->words_n == 2;
    if (kind == GOV_CLOSE_POLICY)
        return o->words_n == 3 &&
               (strcmp(o->words[2], "rotated") == 0 || strcmp(o->words[2], "compromised") == 0);
    return o->words_n == 3 && o->roles == NULL && strlen(o->words[2]) <= GOV_NAME_MAX;
}

static bool is_vote(const struct options *o)
{
    return o->words_n == 3 && is_number(o->words[1]) &&
           (strcmp(o->words[2], "yes") == 0 || strcmp(o->words[2], "no") == 0);
}

static bool is_withdrawal(const struct options *o)
{
    return o->words_n == 2 && is_number(o->words[1]);
}

static bool is_alone(const struct options *o)
{
    return o->words_n == 1;
}

static const struct {
    const char *word;
    bool        signs;
    bool (*is_whole)(const struct options *o);
    enum gz_err (*run)(struct gov_client *c, const struct options *o);
} rows[] = {{"status", false, is_alone, show_state},
            {"log", false, is_alone, show_log},
            {"policy", false, is_alone, show_policy},
            {"propose", true, is_proposal, propose},
            {"vote", true, is_vote, vote},
            {"withdraw", true, is_withdrawal, take_back}};

static bool take(struct options *o, struct gov_client *c, int option)
{
    switch (option) {
    case 'm': c->folder = optarg; return true;
    case 'u': c->url = optarg; return true;
    case 'k': c->key = optarg; return true;
    case 'e': o->engine = optarg; return true;
    case 'n': o->news = optarg; return true;
    case 'r': o->roles = optarg; return true;
    case 'b': o->before = optarg; return true;
    case 'j': o->as_json = true; return true;
    case 'c': o->is_compromised = true; return true;
    case 'h': o->help = true; return true;
    default: return false;
    }
}

static bool parse(int argc, char **argv, struct options *o, struct gov_client *c)
{
    static const struct option longs[] = {{"member", required_argument, NULL, 'm'},
                                          {"url", required_argument, NULL, 'u'},
                                          {"key", required_argument, NULL, 'k'},
                                          {"engine", required_argument, NULL, 'e'},
                                          {"new", required_argument, NULL, 'n'},
                                          {"roles", required_argument, NULL, 'r'},
                                          {"before", required_argument, NULL, 'b'},
                                          {"json", no_argument, NULL, 'j'},
                                          {"help", no_argument, NULL, 'h'},
                                          {"compromised", no_argument, NULL, 'c'},
                                          {NULL, 0, NULL, 0}};
    for (int i; (i = getopt_long(argc, argv, "", longs, NULL)) != -1;)
        if (!take(o, c, i)) return false;
    o->words = argv + optind;
    o->words_n = (size_t)(argc - optind);
    return true;
}

int command_gov(int argc, char **argv)
{
    DEFER(gov_client_fini) struct gov_client c = {0};
    struct options                           o = {0};
    const bool                               is_good = parse(argc, argv, &o, &c);
    if (is_good && o.help) return fputs(usage, stdout) < 0;
    for (size_t i = 0; is_good && i < COUNT_OF(rows) && o.words_n > 0; i++) {
        const bool has_where = c.folder != NULL || (c.url != NULL && !rows[i].signs);
        if (strcmp(rows[i].word, o.words[0]) != 0) continue;
        if (!has_where || !rows[i].is_whole(&o)) break;
        if (gov_client_open(&c) != GZ_OK) return STATUS_REFUSED;
        return rows[i].run(&c, &o) == GZ_OK ? STATUS_OK : STATUS_REFUSED;
    }
    fputs(usage, stderr);
    return STATUS_USAGE;
}
