#include "app/evidence/destroy_matter.h"

#include <stdio.h>
#include <stdlib.h>
#include <unistd.h>

#include "app/evidence/destroy_finish.h"
#include "app/loan/join_matters.h"
#include "app/outage.h"
#include "app/record/retention.h"
#include "compliance/procedure.h"
#include "host/alarm.h"
#include "host/file.h"
#include "host/host.h"
#include "store/evidence/audit.h"
#include "store/evidence/erasure.h"
#include "store/evidence/hold.h"
#include "store/evidence/joined_matter.h"
#include "store/evidence/matter.h"
#include "store/evidence/record.h"
#include "store/evidence/search.h"
#include "store/people/procedure_row.h"
#include "vault/blob.h"

enum { ORDER_MEMORY = 4 * DESTROY_ORDER_MAX, LENT_WAIT_MS = 60 * 1000 };

/* An order on its way. */
struct job {
    const struct bank   *bank;
    struct db           *db;
    struct time          now;
    struct bytes         given; /* as it was handed over */
    struct buf           wire;  /* as it was signed */
    struct note          note;
    struct destroy_order order;
    struct matter        matter;       /* the head of the loan */
    const char          *case_refusal; /* NULL if no case stands in the way */
    struct buf           memory, who;
    struct buf          *why;
};
static void job_fini(struct job *j)
{
    buf_fini(&j->wire);
    buf_fini(&j->memory);
    buf_fini(&j->who);
}

static enum gz_err refuse(struct job *j, enum gz_err e, const char *what)
{
    TRY(buf_addf(j->why, "%s\n", what));
    return e;
}

static int64_t milliseconds(struct time t)
{
    return t.s * 1000 + t.ns / 1000000;
}

/* --- the order -------------------------------------------------------------------------------- */

static enum gz_err read_order(struct job *j, const struct key *operators, size_t operators_n)
{
    const char *said = "";
    if (j->given.n > DESTROY_ORDER_MAX) return refuse(j, GZ_LIMIT, "指令文件过大");
    if (destroy_order_clean(j->given, &j->wire, &said) != GZ_OK)
        return refuse(j, GZ_MALFORMED, said);
    if (note_decode(buf_bytes(&j->wire), &j->note) != GZ_OK)
        return refuse(j, GZ_MALFORMED, "指令尚未签名，或不是签名文件：请先运行 guzheng sign-order");
    TRY(buf_reserve(&j->memory, ORDER_MEMORY));
    struct arena arena = {.p = j->memory.p, .cap = ORDER_MEMORY};
    enum gz_err  e = destroy_order_decode(j->note.text, &arena, &j->order, &said);
    if (e != GZ_OK) return refuse(j, e, said);
    if (!bytes_eq(j->order.organisation, j->bank->organisation))
        return refuse(j, GZ_DENIED, "指令所写的机构不是本机构");
    e = destroy_order_verify(&j->note, operators, operators_n, &j->who, &said);
    return e == GZ_OK ? GZ_OK : refuse(j, e, said);
}

static enum gz_err find_loan_id(const struct job *j, int64_t *id)
{
    DEFER(record_fini) struct record r = {0};
    if (j->order.record.n > 0) TRY(record_get(j->db, j->order.record, &r));
    else TRY(search_matter(j->db, j->order.matter, &r.matter_id));
    return joined_matter_loan(j->db, r.matter_id, id);
}

static enum gz_err find_matter(struct job *j)
{
    int64_t     id = 0;
    enum gz_err e = find_loan_id(j, &id);
    if (e == GZ_OK) e = matter_get_id(j->db, id, &j->matter);
    if (e == GZ_MISSING) return refuse(j, e, "指令所指的贷款或存证不存在");
    TRY(e);
    return matter_is_erased(&j->matter) ? refuse(j, GZ_CONFLICT, "该笔贷款已依法销毁") : GZ_OK;
}

/* --- may it be destroyed? --------------------------------------------------------------------- */

static enum gz_err refuse_until(struct job *j, int64_t until_s)
{
    char text[TIME_TEXT_SIZE], why[128];
    (void)time_encode((struct time){.s = until_s}, BEIJING_MINUTES, text);
    (void)snprintf(why, sizeof why, "保存期限未满：按各记录类别的 retention_days，至 %.10s 止",
                   text);
    return refuse(j, GZ_CONFLICT, why);
}

/* LAW 个人信息保护法#19: as long as it is needed, and not longer. */
static enum gz_err check_retention(struct job *j)
{
    struct retention t;
    const int64_t    stated = date_to_days(j->order.retention_until);
    TRY(retention_of_loan(j->bank, j->db, j->matter.id, &t));
    if (t.is_unknown)
        return refuse(j, GZ_CONFLICT, "其中有的记录类别已不在类别目录中，期限无从核对");
    if (stated * 24 * 3600 >= j->now.s)
        return refuse(j, GZ_CONFLICT, "保存期限未满：指令所载的 retention_until 尚未过去");
    return t.until_ms >= milliseconds(j->now) ? refuse_until(j, t.until_ms / 1000) : GZ_OK;
}

static enum gz_err count_hold(void *ctx, const struct hold *h)
{
    (void)h;
    ++*(size_t *)ctx;
    return GZ_OK;
}

static enum gz_err check_procedures(struct job *j)
{
    int64_t stopped_s, grievance_s, compensation_s;
    TRY(new_business_stopped_since(j->db, &stopped_s));
    TRY(procedure_loan_ended(j->db, PROCEDURE_GRIEVANCE, j->matter.id, &grievance_s));
    TRY(procedure_loan_ended(j->db, PROCEDURE_COMPENSATION, j->matter.id, &compensation_s));
    /* An exit deletes what is past its retention once the archive has taken over. */
    struct procedure_row plan;
    if (stopped_s != 0 &&
        (procedure_row_of_exit(j->db, &plan) != GZ_OK || plan.state < EXIT_HANDED_OVER))
        return refuse(j, GZ_BUSY, NEW_BUSINESS_STOPPED "：恢复后才能销毁");
    if (compensation_s == PROCEDURE_NOT_ENDED) return refuse(j, GZ_CONFLICT, "有补偿未办结");
    if (grievance_s == PROCEDURE_NOT_ENDED ||
        (grievance_s > 0 &&
         procedure_day_of(j->now.s) <= date_to_days(grievance_keep_until(grievance_s))))
        return refuse(j, GZ_CONFLICT, "有投诉未办结，或办结未满三年 (open_grievance)");
    return GZ_OK;
}

/* The loan's history can be read only before the keys are locked. The refusal waits for `decide`,
 * so that an order which is already stored is still carried through. */
static enum gz_err look_for_open_case(struct job *j, destroy_case_check find_open_case)
{
    int64_t     id;
    bool        is_open = false;
    enum gz_err e = find_loan_id(j, &id);
    if (e != GZ_OK) return e == GZ_MISSING ? GZ_OK : e;
    e = find_open_case(j->bank, j->db, id, j->now, &is_open);
    if (e == GZ_MEMORY) return e;
    if (e != GZ_OK) j->case_refusal = "无法核对案件是否了结：请运行 guzheng fsck，修复后重试";
    if (is_open)
        j->case_refusal = "该笔贷款有未审结或未结清的案件，不能销毁；"
                          "案件已了结的，请先在案件页面登记 (open_case)";
    return GZ_OK;
}

static enum gz_err check_holds(struct job *j)
{
    size_t n = 0;
    TRY(hold_list(j->db, j->matter.id, count_hold, &n));
    if (n > 0 || !j->order.no_legal_hold)
        return refuse(j, GZ_CONFLICT, "有保全或留存要求未解除 (guzheng hold list)");
    return j->order.no_open_grievance ? GZ_OK : refuse(j, GZ_CONFLICT, "有投诉未办结");
}

/* --- ordering --------------------------------------------------------------------------------- */

static enum gz_err store_order(struct job *j, int64_t matter_id)
{
    DEFER(erasure_fini)
    struct erasure             e = {.matter_id = matter_id, .ordered_ms = milliseconds(j->now)};
    DEFER(buf_fini) struct buf detail = {0};
    struct matter              m;
    TRY(matter_get_id(j->db, matter_id, &m));
    TRY(buf_add(&e.order, buf_bytes(&j->wire)));
    TRY(buf_add(&detail, j->order.reason));
    TRY(buf_add_str(&detail, "; "));
    TRY(buf_add(&detail, j->order.ground));
    const struct audit a = {.at_ms = e.ordered_ms,
                            .action = BYTES_LIT("destroy_ordered"),
                            .matter = bytes_str(m.handle),
                            .who = buf_bytes(&j->who),
                            .detail = buf_bytes(&detail)};
    TRY(erasure_add(j->db, &e));
    return audit_add(j->db, &a);
}

static enum gz_err store_orders(struct job *j)
{
    enum gz_err e;
    for (int64_t id = 0; (e = joined_matter_next(j->db, j->matter.id, &id)) == GZ_OK;)
        TRY(store_order(j, id));
    return e == GZ_MISSING ? GZ_OK : e;
}

/* In one transaction: a hold that another process adds comes before it and counts, or is refused.
 */
static enum gz_err decide(struct job *j)
{
    DEFER(db_rollback) struct db *open = NULL;
    TRY(db_begin(j->db));
    open = j->db;
    TRY(check_holds(j));
    TRY(check_procedures(j));
    if (j->case_refusal != NULL) return refuse(j, GZ_CONFLICT, j->case_refusal);
    TRY(check_retention(j));
    TRY(store_orders(j));
    open = NULL;
    return db_commit(j->db);
}

/* In any other folder, such as that of a disk which is not mounted, the old keys would stay. */
static enum gz_err choose_last_folder(const char *keys_to, struct keepers *out, struct buf *why)
{
    if (keeper_file_is_in(keys_to)) return path_join("", keys_to, out->folder, sizeof out->folder);
    TRY(buf_addf(why,
                 "%s 中缺少上一份 " KEEPER_FILE "：请指明其所在的目录；从未封存过或已丢失的，"
                 "请先运行 guzheng keepers seal --to\n",
                 keys_to));
    return GZ_DENIED;
}

enum gz_err destroy_choose_keepers(const struct keepers *configured, const char *keys_to,
                                   struct keepers *out, struct buf *why)
{
    *out = configured == NULL ? (struct keepers){0} : *configured;
    if (keys_to[0] == 0) return GZ_OK;
    if (keepers_are_named(out) && out->folder[0] == 0) return choose_last_folder(keys_to, out, why);
    TRY(buf_add_str(why, keepers_are_named(out)
                             ? "主密钥仅封存一份，位于 journal_folder 或备份目录：请勿指定 "
                               "--keys-to\n"
                             : "配置中缺少 keeper_keys，--keys-to 无法封存：请先填写两名保管人\n"));
    return GZ_DENIED;
}

/* Before the order is stored: so a folder that takes nothing refuses it. */
static enum gz_err try_keepers(struct job *j, struct vault *const vaults[SIDES])
{
    const struct keepers *k = j->bank->keepers;
    if (!keepers_are_named(k)) return GZ_OK;
    if (k->folder[0] == 0)
        return refuse(j, GZ_DENIED,
                      "新的主密钥须封存给保管人：用 --keys-to 指明上一份 " KEEPER_FILE
                      " 所在的目录");
    return keeper_file_seal(k, vaults, j->db, j->why) == GZ_OK ? GZ_OK : GZ_DENIED;
}

static enum gz_err destroy_locked(struct job *j)
{
    struct vault *const vaults[SIDES] = {j->bank->vault, j->bank->identity};
    for (size_t i = 0; i < SIDES; i++) TRY(vault_check_device(vaults[i], j->why));
    TRY(try_keepers(j, vaults));
    TRY(destroy_finish_locked(vaults, j->bank->keepers, j->db, j->now, j->why));
    alarm_clear(ALARM_DESTROY_UNFINISHED, "keys-to");
    alarm_clear(ALARM_DESTROY_UNFINISHED, "database");
    alarm_clear(ALARM_DESTROY_UNFINISHED, "journal");
    alarm_clear(ALARM_DESTROY_UNFINISHED, "master_key");
    TRY(find_matter(j));
    TRY(decide(j));
    const enum gz_err e = destroy_finish_locked(vaults, j->bank->keepers, j->db, j->now, j->why);
    if (e == GZ_BUSY && !outage_explains(e) &&
        alarm_cause_of(ALARM_DESTROY_UNFINISHED) == ALARM_NONE) {
        alarm_raise(ALARM_DESTROY_UNFINISHED, "master_key", "vault",
                    "an order to destroy waits: run destroy-matter again");
        return refuse(j, GZ_IO, "指令已登记，但主密钥未能更换，销毁未完成：恢复后请重新执行");
    }
    if (!outage_explains(e)) return e;
    alarm_raise(ALARM_DESTROY_UNFINISHED, "database", "vault",
                "an order to destroy waits: run destroy-matter again once the database is back");
    return refuse(j, e, "指令已登记，但数据库中途断开，销毁未完成：恢复后请重新执行");
}

/* A bank that goes on with keys of which the database may know nothing would lose what it takes in.
 * Its next start knows which master keys count, as after any crash. */
static void end_if_cut_off(const struct bank *bank)
{
    if (bank->gate == NULL) return;
    if (!vault_is_rotating(bank->vault) && !vault_is_rotating(bank->identity)) return;
    alarm_raise(ALARM_DESTROY_UNFINISHED, "", "vault",
                "the change of master keys was cut off: the bank ends, start it again");
    _exit(EXIT_FAILURE);
}

static enum gz_err refuse_used(struct job *j)
{
    return refuse(j, GZ_BUSY,
                  j->bank->gate == NULL
                      ? "保险库正在使用：请先停止银行进程"
                      : "另有命令（如 guzheng fsck）正在使用保险库：请待其结束后重试");
}

enum gz_err destroy_matter(const struct bank *bank, struct db *db, const struct key *operators,
                           size_t operators_n, struct bytes order, struct time now,
                           destroy_case_check find_open_case, struct buf *why)
{
    DEFER(job_fini)
    struct job j = {.bank = bank, .db = db, .now = now, .given = order, .why = why};
    TRY(read_order(&j, operators, operators_n));
    if (db_await_follower(db) != GZ_OK)
        return refuse(&j, GZ_BUSY, "备份流水无法写入 (guzheng journal try)：排除后重试");
    if (blob_check_removal(bank->vault) != GZ_OK || blob_check_removal(bank->identity) != GZ_OK)
        return refuse(&j, GZ_BUSY,
                      "对象存储不可用，或登记的是另一份安装 (guzheng originals claim)：排除后重试");
    TRY(join_matters_all(bank, db));
    TRY(look_for_open_case(&j, find_open_case));
    if (key_gate_be_alone(bank->gate, LENT_WAIT_MS) != GZ_OK)
        return refuse(&j, GZ_BUSY, "有原件正在传出：请稍后重试");
    DEFER(key_gate_reopen) struct key_gate *gate = bank->gate;
    if (vault_lock(bank->vault) != GZ_OK) return refuse_used(&j);
    DEFER(vault_share) struct vault *business = bank->vault;
    if (vault_lock(bank->identity) != GZ_OK) return refuse_used(&j);
    DEFER(vault_share) struct vault *identity = bank->identity;
    assert(business != NULL && identity != NULL && gate == bank->gate);
    const enum gz_err e = destroy_locked(&j);
    end_if_cut_off(bank);
    return e;
}

enum gz_err destroy_finish(struct vault *const vaults[SIDES], const struct keepers *keepers,
                           struct db *db, struct time now, struct buf *why)
{
    int64_t           id;
    const enum gz_err e = erasure_pending(db, &id);
    if (e != GZ_OK) return e == GZ_MISSING ? GZ_OK : e;
    TRY(vault_lock(vaults[SIDE_BUSINESS]));
    DEFER(vault_share) struct vault *business = vaults[SIDE_BUSINESS];
    TRY(vault_lock(vaults[SIDE_IDENTITY]));
    DEFER(vault_share) struct vault *identity = vaults[SIDE_IDENTITY];
    assert(business != NULL && identity != NULL);
    const enum gz_err finished = destroy_finish_locked(vaults, keepers, db, now, why);
    if (finished != GZ_DENIED || !keepers_are_named(keepers) || keepers->folder[0] != 0)
        return finished;
    alarm_raise(ALARM_DESTROY_UNFINISHED, "keys-to", "vault",
                "an order to destroy waits: run destroy-matter again, with --keys-to");
    return GZ_OK;
}

enum gz_err destroy_postpone(struct db *db)
{
    int64_t           id;
    const enum gz_err e = erasure_pending(db, &id);
    if (e != GZ_OK) return e == GZ_MISSING ? GZ_OK : e;
    alarm_raise(ALARM_DESTROY_UNFINISHED, "journal", "vault",
                "an order to destroy waits: run destroy-matter again once the journal is back");
    return GZ_OK;
}
