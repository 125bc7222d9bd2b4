#include "app/evidence/destroy_finish.h"

#include <string.h>

#include "host/alarm.h"
#include "host/host.h"
#include "store/court/filer.h"
#include "store/evidence/audit.h"
#include "store/evidence/delivery.h"
#include "store/evidence/erasure.h"
#include "store/evidence/identity.h"
#include "store/evidence/record.h"
#include "store/evidence/stray.h"
#include "store/litigation/case_import_row.h"
#include "store/litigation/setting_change.h"
#include "store/people/consent_showing.h"
#include "store/people/customer_message.h"
#include "store/people/data_request_row.h"
#include "store/people/exit_customer.h"
#include "store/people/loan_branch.h"
#include "store/people/loan_index.h"
#include "store/people/person_loan.h"
#include "store/people/procedure_row.h"
#include "store/robot/robot_access.h"

/* --- new master keys, under which all but one key is wrapped ---------------------------------- */

struct change {
    struct vault *const           *vaults;
    const struct keepers          *keepers;
    struct db                     *db;
    int64_t                        erased; /* matter; 0: none, a person wants new keys */
    const struct master_replacing *asked;  /* by him; else NULL */
    struct buf                    *why;
    bool is_committing; /* the database may have it: nothing may be undone */
};

/* Its database has filers, and no settings, robots or reports of files. */
static bool is_of_platform(const struct change *c)
{
    return c->asked != NULL && c->asked->is_platform;
}

static void change_abort(struct change *c)
{
    if (c->is_committing) return;
    for (size_t i = 0; i < SIDES; i++) vault_rotate_abort(c->vaults[i]);
}

static enum gz_err rewrap_matter(const struct change *c, struct matter *m)
{
    progress_note();
    if (m->id == c->erased) {
        m->wrapped_key[0] = 0;
        m->wrapped_key_n = MATTER_ERASED_SIZE;
        return matter_set_key(c->db, m);
    }
    if (matter_is_erased(m)) return GZ_OK;
    if (m->wrapped_key_n != VAULT_WRAPPED_SIZE) return GZ_CORRUPT;
    TRY(vault_rewrap(c->vaults[SIDE_BUSINESS], bytes_str(m->handle), m->wrapped_key));
    return matter_set_key(c->db, m);
}

static enum gz_err rewrap_settings(const struct change *c)
{
    DEFER(setting_change_fini) struct setting_change s = {0};
    enum gz_err                                      e;
    while ((e = setting_change_next(c->db, &s)) == GZ_OK) {
        if (s.key_n != VAULT_WRAPPED_SIZE) return GZ_CORRUPT;
        TRY(vault_rewrap(c->vaults[SIDE_BUSINESS], BYTES_LIT(SETTING_KEY_ABOUT), s.key));
        TRY(setting_change_set_key(c->db, &s));
    }
    return e == GZ_MISSING ? GZ_OK : e;
}

static enum gz_err rewrap_business(const struct change *c)
{
    struct matter m = {0};
    if (!is_of_platform(c)) TRY(rewrap_settings(c));
    for (;;) {
        const enum gz_err e = matter_next(c->db, m.id, &m);
        if (e == GZ_MISSING) return GZ_OK;
        TRY(e);
        TRY(rewrap_matter(c, &m));
    }
}

static enum gz_err remove_identity_key(const struct change *c)
{
    struct identity_link at;
    const enum gz_err    e = identity_matter_link(c->db, c->erased, &at);
    if (e == GZ_MISSING) return GZ_OK;
    TRY(e);
    return identity_remove_key(c->db, &at);
}

/* Of the accounts that robots use. */
static enum gz_err rewrap_robots(const struct change *c)
{
    uint8_t           wrapped[ROBOT_WRAPPED_MAX];
    size_t            n = 0;
    const enum gz_err e = robot_key_get(c->db, wrapped, &n);
    if (e != GZ_OK) return e == GZ_MISSING ? GZ_OK : e;
    if (n != VAULT_WRAPPED_SIZE) return GZ_CORRUPT;
    TRY(vault_rewrap(c->vaults[SIDE_IDENTITY], BYTES_LIT(ROBOT_KEY_ABOUT), wrapped));
    return robot_key_put(c->db, (struct bytes){wrapped, n});
}

static enum gz_err rewrap_filer(void *change, const struct filer *listed)
{
    const struct change *c = change;
    struct filer         f = *listed;
    if (f.wrapped_n != VAULT_WRAPPED_SIZE) return GZ_CORRUPT;
    TRY(vault_rewrap(c->vaults[SIDE_IDENTITY], bytes_str(f.name), f.wrapped));
    return filer_set_key(c->db, &f);
}

static enum gz_err rewrap_filers(const struct change *c)
{
    struct change visited = *c;
    return filer_list(c->db, rewrap_filer, &visited);
}

static enum gz_err rewrap_identity(const struct change *c)
{
    struct identity_matter m = {0};
    TRY(remove_identity_key(c));
    TRY((is_of_platform(c) ? rewrap_filers : rewrap_robots)(c));
    for (;;) {
        const enum gz_err e = identity_next_matter(c->db, m.at.id, &m);
        if (e == GZ_MISSING) return GZ_OK;
        TRY(e);
        progress_note();
        if (m.wrapped_key_n != VAULT_WRAPPED_SIZE) return GZ_CORRUPT;
        TRY(vault_rewrap(c->vaults[SIDE_IDENTITY], BYTES_OF(m.at.link), m.wrapped_key));
        TRY(identity_set_key(c->db, &m));
    }
}

static enum gz_err change_side(const struct change *c, enum vault_side side)
{
    struct vault_state now, next;
    TRY(vault_state_get(c->db, side, &now));
    TRY(vault_rotate_begin(c->vaults[side], &now, &next, c->why));
    TRY(side == SIDE_IDENTITY ? rewrap_identity(c) : rewrap_business(c));
    return vault_state_put(c->db, side, &next);
}

static enum gz_err forget_loan(const struct change *c)
{
    TRY(customer_messages_forget(c->db, c->erased));
    TRY(exit_customers_forget(c->db, c->erased));
    TRY(procedure_rows_forget(c->db, c->erased));
    TRY(person_loan_remove(c->db, c->erased));
    TRY(loan_branch_remove(c->db, c->erased));
    TRY(consent_showings_forget(c->db, c->erased));
    TRY(data_request_rows_forget(c->db, c->erased));
    TRY(loan_index_remove(c->db, c->erased));
    return stray_remove_loan(c->db, c->erased);
}

static enum gz_err note_replaced(const struct change *c)
{
    const struct audit a = {.at_ms = c->asked->now.s * 1000 + c->asked->now.ns / 1000000,
                            .action = BYTES_LIT("masters_replaced"),
                            .matter = BYTES_LIT(""),
                            .who = c->asked->by,
                            .detail = BYTES_LIT("")};
    return audit_add(c->db, &a);
}

/* Whatever cannot be unwrapped would be lost with the old master key. */
static enum gz_err change_both(struct change *c)
{
    DEFER(db_rollback) struct db *open = NULL;
    TRY(db_begin(c->db));
    open = c->db;
    /* Refused rows and sheets of cases may name the borrower, and their keys are not rewrapped. */
    if (!is_of_platform(c)) TRY(delivery_forget_reports(c->db, INT64_MAX));
    if (!is_of_platform(c)) TRY(case_import_row_forget_files(c->db));
    for (size_t i = 0; i < SIDES; i++) {
        const enum gz_err e = change_side(c, (enum vault_side)i);
        if (e == GZ_MISMATCH || e == GZ_CORRUPT) {
            TRY(buf_addf(c->why, "有密钥无法解密，未作改动：请先运行 guzheng fsck (%s)\n",
                         side_name((enum vault_side)i)));
            return GZ_CORRUPT;
        }
        TRY(e);
    }
    TRY(c->asked == NULL ? forget_loan(c) : note_replaced(c));
    if (keepers_are_named(c->keepers))
        TRY(keeper_file_seal_next(c->keepers, c->vaults, c->db, c->why));
    open = NULL;
    c->is_committing = true;
    return db_commit(c->db);
}

/* The keepers have the new keys before the database depends on them, and lose the old ones first.
 */
static enum gz_err change_masters(struct change wanted)
{
    DEFER(change_abort) struct change c = wanted;
    const bool                        has_keepers = keepers_are_named(c.keepers);
    if (has_keepers && c.keepers->folder[0] == 0) return GZ_DENIED;
    TRY(change_both(&c));
    if (has_keepers) TRY(keeper_file_promote(c.keepers, c.why));
    for (size_t i = 0; i < SIDES; i++) TRY(vault_rotate_end(c.vaults[i], c.why));
    return GZ_OK;
}

enum gz_err masters_replace(struct vault *const vaults[SIDES], struct db *db,
                            const struct master_replacing *asked, struct buf *why)
{
    TRY(vault_lock(vaults[SIDE_BUSINESS]));
    DEFER(vault_share) struct vault *business = vaults[SIDE_BUSINESS];
    TRY(vault_lock(vaults[SIDE_IDENTITY]));
    DEFER(vault_share) struct vault *identity = vaults[SIDE_IDENTITY];
    assert(business != NULL && identity != NULL);
    /* This refuses a folder that has the only copy of later keys, or of another vault's. */
    if (keepers_are_named(asked->keepers) && asked->keepers->folder[0] != 0)
        TRY(keeper_file_seal(asked->keepers, vaults, db, why));
    return change_masters((struct change){
        .vaults = vaults, .keepers = asked->keepers, .db = db, .asked = asked, .why = why});
}

/* --- originals -------------------------------------------------------------------------------- */

struct removal {
    struct vault *const *vaults;
    struct db           *db;
    int64_t              last_id;
    size_t               n;
};

static enum gz_err remove_original(void *ctx, const struct record_file *f)
{
    const struct removal *r = ctx;
    return blob_remove(r->vaults[f->side], f->blob);
}

static enum gz_err remove_originals_of(void *ctx, const struct record *head)
{
    struct removal *r = ctx;
    r->last_id = head->id;
    r->n++;
    return record_list_files(r->db, head->id, remove_original, r);
}

static enum gz_err remove_originals(struct vault *const vaults[SIDES], struct db *db,
                                    int64_t matter_id)
{
    struct removal r = {.vaults = vaults, .db = db};
    do {
        r.n = 0;
        TRY(search_by_matter(db, matter_id, r.last_id, remove_originals_of, &r));
    } while (r.n == SEARCH_PAGE);
    return GZ_OK;
}

/* --- one after another ------------------------------------------------------------------------ */

static enum gz_err note_done(struct db *db, const struct matter *m, struct time now)
{
    DEFER(db_rollback) struct db *open = NULL;
    const int64_t                 at_ms = now.s * 1000 + now.ns / 1000000;
    const struct audit            a = {.at_ms = at_ms,
                                       .action = BYTES_LIT("destroyed"),
                                       .matter = bytes_str(m->handle),
                                       .who = BYTES_LIT("guzheng"),
                                       .detail = BYTES_LIT("")};
    TRY(db_begin(db));
    open = db;
    TRY(erasure_done(db, m->id, at_ms));
    TRY(audit_add(db, &a));
    open = NULL;
    return db_commit(db);
}

/* Their file may still have the old keys, where a process was cut off behind its commit. */
static enum gz_err catch_up_keepers(const struct change *c)
{
    if (!keepers_are_named(c->keepers)) return GZ_OK;
    if (c->keepers->folder[0] == 0) return GZ_DENIED;
    return keeper_file_seal(c->keepers, c->vaults, c->db, c->why);
}

static enum gz_err tell_removal(enum gz_err e, struct buf *why)
{
    if (e == GZ_OK) alarm_clear(ALARM_DESTROY_UNFINISHED, "originals");
    if (e != GZ_BUSY) return e;
    alarm_raise(ALARM_DESTROY_UNFINISHED, "originals", "vault",
                "an order to destroy waits: the object store fails, or is not claimed");
    TRY(buf_add_str(why, "销毁尚未完成，原件当前无法删除：请在对象存储恢复后重启银行进程\n"));
    return e;
}

static enum gz_err finish_one(const struct change *c, struct time now)
{
    struct matter m;
    TRY(matter_get_id(c->db, c->erased, &m));
    if (!matter_is_erased(&m)) TRY(change_masters(*c));
    TRY(tell_removal(remove_originals(c->vaults, c->db, c->erased), c->why));
    if (matter_is_erased(&m)) TRY(catch_up_keepers(c));
    TRY(note_done(c->db, &m, now));
    log_line(LOG_INFO, "vault", "keys destroyed by order matter=%s", m.handle);
    return GZ_OK;
}

enum gz_err destroy_finish_locked(struct vault *const vaults[SIDES], const struct keepers *keepers,
                                  struct db *db, struct time now, struct buf *why)
{
    for (struct change c = {.vaults = vaults, .keepers = keepers, .db = db, .why = why};;) {
        const enum gz_err e = erasure_pending(db, &c.erased);
        if (e == GZ_MISSING) return GZ_OK;
        TRY(e);
        TRY(finish_one(&c, now));
    }
}
