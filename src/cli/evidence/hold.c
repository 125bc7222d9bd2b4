/* guzheng hold: legal holds, while which a matter is not destroyed. */
#include <getopt.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "app/audit_entry.h"
#include "base/beijing.h"
#include "base/text.h"
#include "base/time.h"
#include "cli/command_permit.h"
#include "cli/commands.h"
#include "host/error_text.h"
#include "host/host.h"
#include "host/signer.h"
#include "process/pair_protections.h"
#include "process/process_store.h"
#include "store/evidence/audit.h"
#include "store/evidence/hold.h"
#include "store/evidence/matter.h"
#include "store/evidence/record.h"
#include "store/evidence/search.h"

enum { STATUS_REFUSED = 1 };

static const char usage[] =
    "usage: guzheng hold add --config F (--matter H | --record ID) --reason TEXT --by NAME\n"
    "       guzheng hold remove --config F --hold N --reason TEXT --by NAME [--key K]\n"
    "       guzheng hold list --config F [--matter H | --record ID]\n"
    "       guzheng hold log --config F [--matter H | --record ID]\n"
    "  保全或留存要求：未解除之前，该笔贷款不得销毁。每次增减都记入只增不减的操作日志。\n"
    "  log        操作日志：登记、解除留存要求和下令销毁的时间与操作人，"
    "以及其他人工操作；完整的日志见 guzheng log\n"
    "  --reason   原因（文号等），不得含个人信息\n"
    "  --by       操作人；配置列有经办人 (operators) 时，解除者须为其中一人\n"
    "  --key      解除者的私钥 (keygen --purpose operator)；配置列有经办人时必填\n"
    "退出码：0 完成，1 被拒绝，或贷款不存在（未作改动），2 参数错误\n";

struct options {
    const char *verb, *config, *matter, *record, *reason, *by, *key;
    uint64_t    hold;
    bool        help;
    char        user[ACCOUNT_NAME_MAX + 1]; /* who is signed in; empty under `people: open` */
};

static bool take(struct options *o, int c)
{
    switch (c) {
    case 'c': o->config = optarg; return true;
    case 'm': o->matter = optarg; return true;
    case 'r': o->record = optarg; return true;
    case 'w': o->reason = optarg; return true;
    case 'b': o->by = optarg; return true;
    case 'k': o->key = optarg; return true;
    case 'n': return text_to_u64(bytes_str(optarg), INT64_MAX, &o->hold) == GZ_OK;
    case 'h': o->help = true; return true;
    default: return false;
    }
}

static bool is_whole(const struct options *o)
{
    const bool has_one = (o->matter != NULL) != (o->record != NULL);
    const bool is_told = o->reason != NULL && o->by != NULL &&
                         text_says_something(bytes_str(o->reason)) &&
                         text_says_something(bytes_str(o->by)) &&
                         strlen(o->reason) <= HOLD_REASON_MAX && strlen(o->by) <= HOLD_BY_MAX;
    if (o->config == NULL) return false;
    if (strcmp(o->verb, "add") == 0) return has_one && is_told && o->hold == 0;
    if (strcmp(o->verb, "remove") == 0) return o->hold > 0 && is_told;
    const bool shows = strcmp(o->verb, "list") == 0 || strcmp(o->verb, "log") == 0;
    return shows && (o->matter == NULL || o->record == NULL);
}

static bool parse(int argc, char **argv, struct options *o)
{
    static const struct option longs[] = {{"config", required_argument, NULL, 'c'},
                                          {"matter", required_argument, NULL, 'm'},
                                          {"record", required_argument, NULL, 'r'},
                                          {"reason", required_argument, NULL, 'w'},
                                          {"by", required_argument, NULL, 'b'},
                                          {"hold", required_argument, NULL, 'n'},
                                          {"key", required_argument, NULL, 'k'},
                                          {"help", no_argument, NULL, 'h'},
                                          {NULL, 0, NULL, 0}};
    for (int c; (c = getopt_long(argc, argv, "", longs, NULL)) != -1;)
        if (!take(o, c)) return false;
    o->verb = optind < argc ? argv[optind] : "";
    return o->help || (optind + 1 == argc && is_whole(o));
}

/* --- who may ---------------------------------------------------------------------------------- */

/* Is the private key that of this operator? The public half in its file may be anybody's, so it has
 * to sign. */
static bool has_key_of(const char *path, const struct key *operator)
{
    DEFER(signer_free) struct signer *s = NULL;
    uint8_t                           challenge[RANDOM_NONCE_MAX], signature[KEY_SIGNATURE_SIZE];
    random_nonce(challenge, sizeof challenge);
    return signer_open(path, operator->suite, KEY_OPERATOR, bytes_str(operator->name), &s) ==
               GZ_OK &&
           signer_sign(s, BYTES_OF(challenge), signature) == GZ_OK &&
           key_verify(operator, BYTES_OF(challenge), signature) == GZ_OK;
}

static enum gz_err refuse_who(const char *sentence, struct buf *why)
{
    TRY(buf_addf(why, "%s\n", sentence));
    return GZ_DENIED;
}

/* Who lifts a hold: where the configuration names operators one of them, as his key proves. Where
 * it names nobody, whoever may open the bank's database is believed. */
static enum gz_err check_lifter(struct config *config, const struct options *o, struct buf *why)
{
    struct key          operators[DESTROY_OPERATORS_MAX];
    size_t              n = 0;
    bool                is_listed = false;
    const bool          has_operators = config_count(config, "operators") > 0;
    struct pair_demands other = {0};
    TRY(pair_protections_adopt_in_command(config, &other, why));
    TRY(process_read_operators(config, operators, &n, why));
    if (!has_operators && !other.has_operators) return GZ_OK;
    for (size_t i = 0; i < n; i++) {
        if (strcmp(operators[i].name, o->by) != 0) continue;
        is_listed = true;
        if (o->key != NULL && has_key_of(o->key, &operators[i])) return GZ_OK;
    }
    if (!is_listed) return refuse_who("--by 指定的人员不在配置的经办人 (operators) 中", why);
    if (o->key == NULL)
        return refuse_who("配置列有经办人 (operators)：请用 --key 给出本人的私钥", why);
    return refuse_who("--key 不是 --by 所写经办人的私钥，或不可用：须为 PEM，权限 0600", why);
}

/* --- holds ------------------------------------------------------------------------------------ */

static enum gz_err say_missing(enum gz_err e, const char *sentence, struct buf *why)
{
    if (e == GZ_MISSING) (void)buf_addf(why, "%s；请用 guzheng find 或 hold list 核对\n", sentence);
    return e;
}

/* 0: all of them. */
static enum gz_err find(struct db *db, const struct options *o, int64_t *matter_id, struct buf *why)
{
    DEFER(record_fini) struct record r = {0};
    *matter_id = 0;
    if (o->matter != NULL)
        return say_missing(search_matter(db, bytes_str(o->matter), matter_id),
                           "该事项句柄无对应贷款", why);
    if (o->record == NULL) return GZ_OK;
    TRY(say_missing(record_get(db, bytes_str(o->record), &r), "该证据编号不存在", why));
    *matter_id = r.matter_id;
    return GZ_OK;
}

static int64_t now_ms(void)
{
    const struct time now = clock_now();
    return now.s * 1000 + now.ns / 1000000;
}

static enum gz_err note(struct db *db, const struct options *o, const char *action,
                        int64_t matter_id, int64_t at_ms)
{
    struct matter m;
    TRY(matter_get_id(db, matter_id, &m));
    const struct audit a = {.at_ms = at_ms,
                            .action = bytes_str(action),
                            .matter = bytes_str(m.handle),
                            .who = bytes_str(o->by),
                            .detail = bytes_str(o->reason)};
    const enum act     act = strcmp(o->verb, "add") == 0 ? ACT_HOLD_ADD : ACT_HOLD_END;
    TRY(audit_command(db, o->by, permission_of(act)->name, m.handle, o->reason));
    return audit_add(db, &a);
}

static enum gz_err say_ordered(enum gz_err e, struct buf *why)
{
    if (e == GZ_ERASED)
        (void)buf_add_str(why, "该笔贷款已有销毁指令正在执行或已执行完毕，不能再登记留存要求\n");
    return e;
}

static enum gz_err add(struct db *db, const struct options *o, struct buf *why)
{
    DEFER(db_rollback) struct db *open = NULL;
    struct hold                   h = {.added_ms = now_ms()};
    TRY(find(db, o, &h.matter_id, why));
    snprintf(h.reason, sizeof h.reason, "%s", o->reason);
    snprintf(h.by, sizeof h.by, "%s", o->by);
    TRY(db_begin(db));
    open = db;
    TRY(say_ordered(hold_add(db, &h), why));
    TRY(note(db, o, "hold_added", h.matter_id, h.added_ms));
    open = NULL;
    TRY(db_commit(db));
    printf("留存要求 %lld 已登记 (hold)\n", (long long)h.id);
    return GZ_OK;
}

static enum gz_err lift(struct db *db, const struct options *o, struct buf *why)
{
    DEFER(db_rollback) struct db *open = NULL;
    const int64_t                 at_ms = now_ms();
    struct hold                   h;
    TRY(say_missing(hold_get(db, (int64_t)o->hold, &h), "该编号的留存要求不存在", why));
    if (strcmp(h.by, o->user) == 0) return refuse_who("本人登记的留存要求须由他人解除", why);
    TRY(db_begin(db));
    open = db;
    TRY(hold_remove(db, h.id, at_ms));
    TRY(note(db, o, "hold_removed", h.matter_id, at_ms));
    open = NULL;
    TRY(db_commit(db));
    printf("留存要求 %lld 已解除 (removed)\n", (long long)h.id);
    return GZ_OK;
}

static enum gz_err show(void *ctx, const struct hold *h)
{
    struct db        *db = ctx;
    struct matter     m;
    const struct time at = {h->added_ms / 1000, (int32_t)(h->added_ms % 1000) * 1000000};
    char              text[TIME_TEXT_SIZE];
    TRY(matter_get_id(db, h->matter_id, &m));
    printf("%lld  %s  %s  %s  %s\n", (long long)h->id, m.handle,
           time_encode(at, BEIJING_MINUTES, text), h->by, h->reason);
    return GZ_OK;
}

static const char *action_text(struct bytes action)
{
    static const struct {
        const char *action, *text;
    } known[] = {{"hold_added", "登记留存要求"},
                 {"hold_removed", "解除留存要求"},
                 {"destroy_ordered", "下令销毁"},
                 {"destroyed", "已销毁"},
                 {"imported", "导入"},
                 {"ledger_continued", "改用接续的账本"},
                 {"copy_merged", "并入另一银行副本的记录"},
                 {"masters_replaced", "更换主密钥"},
                 {"matter_joined", "并入同一合同编号的贷款"},
                 {"old_is_off", "确认无其他副本在运行"},
                 {"suit_drafted", "起草诉讼"},
                 {"suit_mended", "修改起诉内容"},
                 {"suit_approved", "批准诉讼"},
                 {"suit_returned", "退回诉讼"},
                 {"suit_dropped", "放弃诉讼"},
                 {"suit_sealed", "加盖电子印章"},
                 {"paper_stamped", "接收盖章件"},
                 {"suit_filed", "提交法院"},
                 {"suit_handed_in", "登记已提交"},
                 {"suit_filed_again", "再次提交法院"},
                 {"motion_drafted", "起草申请"},
                 {"motion_submitted", "申请提交复核"},
                 {"motion_approved", "批准申请"},
                 {"motion_returned", "退回申请"},
                 {"motion_dropped", "放弃申请"},
                 {"motion_sealed", "申请盖章"},
                 {"motion_downloaded", "下载申请材料"},
                 {"motion_halted", "申请自动提交法院失败"},
                 {"motion_filed", "申请提交法院"},
                 {"motion_at_counter", "登记申请已在窗口提交"},
                 {"suit_change_told", "提示起诉后记录有变更"},
                 {"suit_change_reasoned", "说明按原内容继续的理由"},
                 {"suit_change_confirmed", "确认按原内容继续"},
                 {"suit_still_owed", "核实表中没有的贷款仍有欠款"},
                 {"suit_released", "期限将满，准许提交"},
                 {"suit_untaken", "法院未收件"},
                 {"suit_taken_over", "由法院清单接管诉讼"},
                 {"found_filing_assigned", "指明法院所收诉讼的贷款"},
                 {"found_filing_noted", "核实法院所收的申请"},
                 {"account_add", "建立账号"},
                 {"account_password", "修改密码"},
                 {"account_disable", "停用账号"},
                 {"account_enable", "启用账号"}};
    for (size_t i = 0; i < COUNT_OF(known); i++)
        if (bytes_eq(action, bytes_str(known[i].action))) return known[i].text;
    return NULL;
}

static enum gz_err show_audit(void *ctx, int64_t id, const struct audit *a)
{
    const struct time at = {a->at_ms / 1000, (int32_t)(a->at_ms % 1000) * 1000000};
    const char       *action = action_text(a->action);
    char              text[TIME_TEXT_SIZE];
    (void)ctx;
    printf("%lld  %s  %.*s  %.*s  %.*s  %.*s\n", (long long)id,
           time_encode(at, BEIJING_MINUTES, text),
           action != NULL ? (int)strlen(action) : (int)a->action.n,
           action != NULL ? action : (const char *)a->action.p, (int)a->matter.n,
           (const char *)a->matter.p, (int)a->who.n, (const char *)a->who.p, (int)a->detail.n,
           (const char *)a->detail.p);
    return GZ_OK;
}

static enum gz_err show_log(struct db *db, int64_t matter_id)
{
    struct matter m;
    if (matter_id == 0) return audit_list(db, show_audit, NULL);
    TRY(matter_get_id(db, matter_id, &m));
    return audit_list_matter(db, bytes_str(m.handle), show_audit, NULL);
}

static enum act act_of_verb(const char *verb)
{
    if (strcmp(verb, "add") == 0) return ACT_HOLD_ADD;
    if (strcmp(verb, "remove") == 0) return ACT_HOLD_END;
    return strcmp(verb, "log") == 0 ? ACT_LOG_READ : ACT_HOLD_READ;
}

static enum gz_err run(struct options *o, struct buf *why)
{
    DEFER(config_free) struct config *config = NULL;
    DEFER(db_close) struct db        *db = NULL;
    int64_t                           matter_id = 0;
    TRY(config_read(o->config, bank_config, bank_config_n, &config, why));
    if (strcmp(o->verb, "remove") == 0) TRY(check_lifter(config, o, why));
    TRY(process_open_database(config, &db, why));
    TRY(command_permit(config, db, act_of_verb(o->verb), o->reason, o->user));
    if (o->user[0] != 0) o->by = o->user;
    if (strcmp(o->verb, "add") == 0) return add(db, o, why);
    if (strcmp(o->verb, "remove") == 0) return lift(db, o, why);
    TRY(find(db, o, &matter_id, why));
    if (strcmp(o->verb, "log") == 0) return show_log(db, matter_id);
    return hold_list(db, matter_id, show, db);
}

int command_hold(int argc, char **argv)
{
    DEFER(buf_fini) struct buf why = {0};
    struct options             o = {0};
    if (!parse(argc, argv, &o)) {
        fputs(usage, stderr);
        return STATUS_USAGE;
    }
    if (o.help) return fputs(usage, stdout) < 0;
    const enum gz_err e = run(&o, &why);
    if (e == GZ_OK) return STATUS_OK;
    fprintf(stderr, "%.*sguzheng hold: %s\n", (int)why.n, why.n == 0 ? "" : (const char *)why.p,
            error_text(e));
    return STATUS_REFUSED;
}
