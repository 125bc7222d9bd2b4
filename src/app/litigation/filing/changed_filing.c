#include "app/litigation/filing/changed_filing.h"

#include <stdio.h>
#include <string.h>

#include "app/litigation/filing/filing_news.h"
#include "app/litigation/filing/site_news.h"
#include "base/text.h"
#include "host/host.h"
#include "host/json_ref.h"
#include "store/evidence/audit.h"
#include "store/evidence/matter.h"
#include "store/litigation/filing_todo.h"

#define TOLD_ACTION BYTES_LIT("suit_change_told")

struct changed_filing {
    struct filing filing; /* the suit's own; id 0: it was never handed in */
    uint64_t      from;   /* of its task; 0: it has none */
};
static void changed_filing_fini(struct changed_filing *c)
{
    filing_fini(&c->filing);
}

static enum gz_err note_task(void *ctx, const struct filing_todo *t)
{
    struct changed_filing *c = ctx;
    if (t->task != FILING_TASK_CHANGED) return GZ_OK;
    DEFER(json_unref) json_t *detail = json_loadb((const char *)t->detail.p, t->detail.n, 0, NULL);
    c->from = (uint64_t)json_integer_value(json_object_get(detail, "from"));
    return GZ_OK;
}

static enum gz_err read_filing(struct db *db, const struct suit *s, struct changed_filing *out)
{
    const enum gz_err e = filing_get(db, bytes_str(s->reference), &out->filing);
    if (e != GZ_OK) return e == GZ_MISSING ? GZ_OK : e;
    return filing_todo_list(db, out->filing.id, note_task, out);
}

/* One that the court has refused for certain is handed in anew, and is checked then. */
static bool is_out_of_hand(const struct filing *f)
{
    const enum filing_state state = f->context.state;
    if (f->id == 0 || state == FILING_DROPPED) return false;
    if (state == FILING_HELD) return f->context.fence_s != 0;
    return !filing_court_says(f,
                              BYTES_LIT("returned refused withdrawn deemed_withdrawn concluded"));
}

/* --- what has not left yet -------------------------------------------------------------------- */

static enum gz_err note_newest_papers(void *ctx, const struct filing *f)
{
    if (strcmp(f->kind, "withdrawal") != 0) *(int64_t *)ctx = f->id;
    return GZ_OK;
}

/* Papers that wait for their turn, for a busy court or for a robot's hours, and of which no sending
 * can take effect, end as if they were refused for this defect: a person hands in newer ones. What
 * a court has lost goes again as it was. In the transaction. */
static enum gz_err hold_unsent_papers(struct db *db, const struct suit *s)
{
    DEFER(filing_fini) struct filing f = {0};
    DEFER(json_unref)
    json_t *defects =
        json_pack("[{s:s, s:s, s:s, s:s}]", "code", "changed", "pointer", "", "detail",
                  "起草以后记录有变，没有发出：请重新起草，复核以后再提交", "hinders", "receipt");
    const struct filing_papers papers = {.detail = defects};
    enum filing_act_kind       act;
    int64_t                    id = 0;
    TRY(filing_of_suit(db, s->id, note_newest_papers, &id));
    TRY(filing_get_id(db, id, &f));
    if (f.context.fence_s != 0 || f.receipt.n > 0) return GZ_OK;
    TRY(site_task_take_back(db, &f, clock_now()));
    if (f.context.state != FILING_READY) return GZ_OK;
    const int64_t sent_s = f.context.sent_s;
    TRY(filing_happen(db, &f, (struct filing_event){.kind = FILING_DUE}, NULL, &act, NULL));
    f.context.sent_s = sent_s;
    return filing_happen(db, &f, (struct filing_event){.kind = FILING_DEFECTS}, &papers, &act,
                         NULL);
}

/* --- what was told ---------------------------------------------------------------------------- */

/* The audit trail remembers it when the task is done: "S20261221-0001 17", up to this record. */
static enum gz_err note_told(void *ctx, int64_t id, const struct audit *a)
{
    uint64_t    *until = ctx, seq;
    const size_t blank = bytes_find(a->detail, ' ');
    (void)id;
    if (bytes_eq(a->action, TOLD_ACTION) && blank < a->detail.n &&
        text_to_u64(bytes_slice(a->detail, blank + 1, a->detail.n), UINT64_MAX, &seq) == GZ_OK)
        *until = seq;
    return GZ_OK;
}

static enum gz_err put_task(struct db *db, const struct changed_filing *c, const struct matter *m,
                            uint64_t until)
{
    char          from[48], told[SUIT_REFERENCE_MAX + 32];
    const int64_t now_ms = time_to_ms(clock_now());
    (void)snprintf(from, sizeof from, "{\"from\":%llu}", (unsigned long long)c->from);
    (void)snprintf(told, sizeof told, "%s %llu", c->filing.reference, (unsigned long long)until);
    const struct filing_todo task = {c->filing.id, FILING_TASK_CHANGED, now_ms, bytes_str(from)};
    const struct audit       a = {.at_ms = now_ms,
                                  .action = TOLD_ACTION,
                                  .matter = bytes_str(m->handle),
                                  .who = BYTES_LIT("guzheng"),
                                  .detail = bytes_str(told)};
    log_line(LOG_WARNING, "filing", "a person is needed reference=%s task=%s", c->filing.reference,
             filing_task_name(FILING_TASK_CHANGED));
    TRY(filing_todo_put(db, &task));
    return audit_add(db, &a);
}

enum gz_err changed_filing_settle(struct db *db, int64_t filing_id)
{
    const enum gz_err e = filing_todo_done(db, filing_id, FILING_TASK_CHANGED);
    return e == GZ_MISSING ? GZ_OK : e;
}

enum gz_err changed_filing_tell(const struct litigation *l, const struct suit *s)
{
    DEFER(changed_filing_fini) struct changed_filing c = {0};
    DEFER(suit_changes_fini) struct suit_changes     changes = {0};
    DEFER(suit_fini) struct suit                     now = {0};
    struct matter                                    m;
    uint64_t                                         seen = 0, told = 0;
    TRY(read_filing(l->db, s, &c));
    if (s->state == SUIT_DROPPED || !is_out_of_hand(&c.filing)) return GZ_OK;
    TRY(matter_get_id(l->db, s->matter_id, &m));
    TRY(suit_seen_seq(l, s, &seen));
    TRY(audit_list_matter(l->db, bytes_str(m.handle), note_told, &told));
    const bool has_task = c.from != 0;
    if (!has_task) c.from = seen > told ? seen : told;
    TRY(suit_changes_since(l, s, c.from, &changes));
    if (changes.rows == NULL && !has_task) return GZ_OK;
    DB_BEGIN(l->db);
    TRY(suit_get_id(l->db, s->id, &now));
    if (!hash_eq(now.content, s->content)) return GZ_OK; /* the new draft is looked at by itself */
    if (changes.rows != NULL) TRY(hold_unsent_papers(l->db, s));
    TRY(filing_get_id(l->db, c.filing.id, &c.filing));
    if (changes.rows == NULL || !is_out_of_hand(&c.filing))
        TRY(changed_filing_settle(l->db, c.filing.id));
    else if (changes.seq > told) TRY(put_task(l->db, &c, &m, changes.seq));
    return db_commit(l->db);
}

enum gz_err changed_filing_changes(const struct litigation *l, const struct suit *s,
                                   struct suit_changes *out)
{
    DEFER(changed_filing_fini) struct changed_filing c = {0};
    TRY(read_filing(l->db, s, &c));
    return c.from == 0 ? GZ_OK : suit_changes_since(l, s, c.from, out);
}
