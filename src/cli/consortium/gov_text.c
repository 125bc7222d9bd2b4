#include "cli/consortium/gov_text.h"

#include <stdio.h>
#include <string.h>

#include "base/err.h"
#include "cli/json_member.h"
#include "ledger/policy_roster.h"

struct word {
    const char *name, *text;
};
static const struct word acts[] = {{"admit", "接纳"},          {"suspend", "暂停"},
                                   {"reinstate", "恢复"},      {"remove", "除名"},
                                   {"rotate-key", "更换密钥"}, {"close-policy", "结束信任策略"},
                                   {"freeze", "冻结提交"},     {"unfreeze", "解冻提交"}};
static const struct word verbs[] = {
    {"propose", "提出"}, {"yes", "赞成"}, {"no", "反对"}, {"withdraw", "撤回"}};
/* What follows from a statement; what it says itself is no news. */
static const struct word events[] = {{"carried", "通过，已生效"},
                                     {"rejected", "被否决"},
                                     {"failed", "票数已达门限，但已无法执行，未生效"},
                                     {"voided", "因表决成员变动而作废，可重新提出"},
                                     {"below_minimum", "有表决权的成员不足 4 家"}};
static const struct word standings[] = {
    {"active", "正常"}, {"suspended", "暂停"}, {"removed", "已除名"}};
static const struct word roles[] = {
    {"submit", "提交"}, {"validate", "表决"}, {"witness", "共签"}, {"supervise", "监督"}};
static const struct word purposes[] = {
    {"log", "日志"}, {"witness", "共签"}, {"submission", "交易"}};
static const struct word reasons[] = {
    {"a key of another purpose or suite", "密钥的用途或算法不符：须是交易公钥"},
    {"a key of another name", "公钥上的名称不是该机构"},
    {"this key is or was in use", "该公钥正在使用或曾经使用：请生成新的密钥"},
    {"another member has this engine key", "另一成员已使用这一引擎公钥"},
    {"it is a member", "该机构已是成员"},
    {"no name of an organisation", "不是机构名"},
    {"no such roles", "角色不存在"},
    {"a supervisor has no other role", "监督方不能兼任其他角色"},
    {"an engine key goes with a validator, and only with one",
     "有表决权者须有引擎公钥，且仅其须有"},
    {"it is no member", "该机构不是成员"},
    {"it is suspended", "该成员已被暂停"},
    {"nobody would be left to vote", "将导致无机构可以表决"},
    {"its engine key is another", "引擎公钥与登记的不符"},
    {"its engine key is not known: name it", "尚不知其引擎公钥：请用 --engine 给出"},
    {"no such engine key", "引擎中无此公钥"},
    {"no such member", "该成员不存在"},
    {"it is not suspended", "该成员未被暂停"},
    {"it submits nothing", "该成员无提交权限"},
    {"it is frozen", "该成员已被冻结"},
    {"it is not frozen", "该成员未被冻结"},
    {"this policy version is not the one in force", "该版本不是现行的信任策略"},
    {"no entry has come since this version began",
     "现行策略启用以来链上尚无新条目：请先存证一条记录"},
    {"the next version says the same", "新策略与现行的相同"},
    {"the next version has a retired key",
     "新策略含已停用的密钥：请改用 join、leave 或 rekey 提案，以现行策略为基础"},
};
#define FIND(words, name) find(words, COUNT_OF(words), name)

static const char *find(const struct word *words, size_t n, const char *name)
{
    for (size_t i = 0; i < n; i++)
        if (strcmp(words[i].name, name) == 0) return words[i].text;
    return NULL;
}

const char *gov_text_refusal(int status, const char *why)
{
    const char *reason = why == NULL ? NULL : FIND(reasons, why);
    switch (status) {
    case 403: return "被拒绝：本机构没有表决权，或所用私钥不是现行的交易密钥 (--key)";
    case 409:
        return "被拒绝：已对该提案投过票，或本机构另有声明先行执行；请查看 guzheng gov status";
    case 422:
        if (reason != NULL) return reason;
        return why != NULL ? why : "被拒绝：该待表决提案不存在，或并非本机构提出";
    case 429: return "待表决的提案过多：每家至多 4 件，请先了结或撤回";
    case 400:
    case 413: return "节点无法识别该声明的格式：请检查各项，或核对双方程序的版本";
    default: return "结果未知，可能已经生效：请先查看 guzheng gov log，再决定是否重试";
    }
}

static void print_names(const json_t *list, const char *before)
{
    const json_t *name;
    size_t        i;
    printf("%s", before);
    if (json_array_size(list) == 0) printf("无");
    json_array_foreach(list, i, name) printf("%s%s", i == 0 ? "" : "、", json_string_value(name));
}

static void print_act(const json_t *act)
{
    const char *kind = member_text(act, "kind"), *word = FIND(acts, kind);
    printf("%s", word == NULL ? kind : word);
    if (member_text(act, "target")[0] != 0) printf(" %s", member_text(act, "target"));
    if (member_number(act, "version") > 0 && strcmp(kind, "close-policy") != 0)
        printf("，同时结束信任策略");
    if (member_number(act, "version") > 0)
        printf(" 第 %lld 版（%s）", member_number(act, "version"),
               strcmp(member_text(act, "closed"), "rotated") == 0 ? "例行更换" : "密钥泄露");
    if (member_text(act, "key")[0] != 0) printf("，新公钥 %s", member_text(act, "key"));
}

static void print_keys(const json_t *keys, const char *verb)
{
    const json_t *k;
    size_t        i;
    json_array_foreach(keys, i, k) {
        const char *purpose = FIND(purposes, member_text(k, "purpose"));
        printf("  %s %s 的%s公钥 %s", verb, member_text(k, "member"),
               purpose == NULL ? "" : purpose, member_text(k, "key"));
        if (member_text(k, "url")[0] != 0) printf("  %s", member_text(k, "url"));
        printf("\n");
        if (json_is_true(json_object_get(k, "retired")))
            printf("  ! 该密钥此前已停用，请投反对票\n");
    }
}

static void print_quorum(const json_t *quorum)
{
    const long long needed = member_number(quorum, "needed"), of = member_number(quorum, "of");
    printf("  此后 %lld 家中 %lld 家共签即为固证\n", of, needed);
    if (needed < (long long)policy_roster_quorum(ROSTER_CHAIN, (size_t)of))
        printf("  ! 门限未超过三分之二，少数成员即可伪造存证\n");
}

const json_t *gov_text_find_open(const json_t *state, json_int_t number)
{
    const json_t *each;
    size_t        i;
    json_array_foreach(json_object_get(state, "open"), i, each)
        if (member_number(each, "proposal") == number) return each;
    return NULL;
}

bool gov_text_is_outdated(const json_t *state, const json_t *proposal)
{
    const long long version = member_number(json_object_get(proposal, "act"), "version");
    return version > 0 && version < member_number(state, "policy_version");
}

void gov_text_change(const json_t *state, const json_t *proposal)
{
    const json_t *change = json_object_get(proposal, "change");
    const json_t *quorum = json_object_get(change, "quorum"),
                 *act = json_object_get(proposal, "act");
    const bool closes = member_number(act, "version") > 0;
    if (gov_text_is_outdated(state, proposal)) {
        printf("  ! %s\n", GOV_TEXT_OUTDATED);
        return;
    }
    print_keys(json_object_get(change, "enters"), "启用");
    print_keys(json_object_get(change, "leaves"), "停用");
    if (json_is_object(quorum)) print_quorum(quorum);
    else if (quorum != NULL)
        printf("  ! 新策略是手工编写的，请核对全文：\n%s\n", member_text(change, "policy"));
    else if (!closes && strcmp(member_text(act, "kind"), "remove") == 0)
        printf("  信任策略不变：其中列有该机构的，其共签仍然有效，须另提 leave\n");
}

static void print_member(const json_t *m)
{
    const json_t *role, *key;
    const char   *standing = FIND(standings, member_text(m, "standing"));
    size_t        i;
    printf("  %-20s %s%s  ", member_text(m, "name"), standing == NULL ? "" : standing,
           json_is_true(json_object_get(m, "frozen")) ? "，提交已冻结" : "");
    json_array_foreach(json_object_get(m, "roles"), i, role) {
        const char *word = FIND(roles, json_string_value(role));
        printf("%s%s", i == 0 ? "" : "、", word == NULL ? "" : word);
    }
    printf("\n");
    json_array_foreach(json_object_get(m, "keys"), i, key) {
        const json_t *until = json_object_get(key, "until_index");
        printf("    交易公钥 %s  自第 %lld 条", member_text(key, "key"),
               member_number(key, "from_index"));
        if (json_is_integer(until)) printf("，至第 %lld 条前", member_number(key, "until_index"));
        printf("\n");
    }
}

void gov_text_state(const json_t *state)
{
    const json_t *each;
    size_t        i;
    printf("有表决权 %lld 家，%lld 票通过；现行信任策略第 %lld 版\n",
           member_number(state, "voters"), member_number(state, "needed"),
           member_number(state, "policy_version"));
    if (json_is_true(json_object_get(state, "below_minimum")))
        printf("! 有表决权的成员不足 4 家：任何一家停止，链即停止\n");
    json_array_foreach(json_object_get(state, "members"), i, each) print_member(each);
    if (json_array_size(json_object_get(state, "open")) == 0) printf("暂无待表决的提案\n");
    json_array_foreach(json_object_get(state, "open"), i, each) {
        printf("提案 %lld  %s 提出：", member_number(each, "proposal"),
               member_text(each, "proposer"));
        print_act(json_object_get(each, "act"));
        printf("\n");
        gov_text_change(state, each);
        print_names(json_object_get(each, "yes"), "  赞成 ");
        print_names(json_object_get(each, "no"), "  反对 ");
        printf("\n");
    }
}

void gov_text_statement(const json_t *s)
{
    const json_t *e, *act = json_object_get(s, "act");
    const char   *verb = FIND(verbs, member_text(s, "verb"));
    size_t        i;
    printf("高度 %lld  %s %s提案 %lld", member_number(s, "height"), member_text(s, "org"),
           verb == NULL ? "" : verb, member_number(s, "proposal"));
    if (json_is_object(act)) {
        printf("：");
        print_act(act);
    }
    printf("\n");
    json_array_foreach(json_object_get(s, "events"), i, e) {
        const char *word = FIND(events, member_text(e, "kind"));
        if (word != NULL) printf("  提案 %lld %s\n", member_number(e, "proposal"), word);
    }
}
