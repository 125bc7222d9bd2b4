#include "app/litigation/filing/changed_filing.h"

#include <stdio.h>
#include <string.h>

#include "app/docket.h"
#include "app/form/form.h"
#include "app/litigation/filing/filing_news.h"
#include "app/litigation/filing/site_news.h"
#include "base/beijing.h"
#include "base/refusal.h"
#include "base/text.h"
#include "host/host.h"
#include "host/json_member.h"
#include "host/json_ref.h"
#include "litigation/loan/loan_field.h"
#include "store/evidence/audit.h"
#include "store/evidence/matter.h"
#include "store/litigation/loan_news.h"

#define TOLD_ACTION "suit_change_told"
/* Without any value, since it becomes a task. */
#define NOT_SENT "起草后记录有变更，未发出：请重新起草，复核后再提交"

struct changed_filing {
    struct filing      filing; /* the suit's own; id 0: it was never handed in */
    struct change_task task;
    bool               is_withdrawn, is_amended; /* the court has that request; the task's own */
};
static void changed_filing_fini(struct changed_filing *c)
{
    filing_fini(&c->filing);
}

static enum gz_err note_request(void *ctx, const struct filing *f)
{
    struct changed_filing *c = ctx;
    if (f->id == c->filing.id || f->context.state != FILING_FILED) return GZ_OK;
    c->is_amended |= f->id == c->task.amendment;
    c->is_withdrawn |=
        strcmp(f->kind, "withdrawal") == 0 && !filing_court_says(f, BYTES_LIT("refused"));
    return GZ_OK;
}

static enum gz_err read_filing(struct db *db, const struct suit *s, struct changed_filing *out)
{
    const enum gz_err e = filing_get(db, bytes_str(s->reference), &out->filing);
    if (e != GZ_OK) return e == GZ_MISSING ? GZ_OK : e;
    out->is_withdrawn = out->is_amended = false;
    TRY(change_task_get(db, out->filing.id, &out->task));
    return filing_of_suit(db, s->id, note_request, out);
}

/* One that the court has refused for certain is handed in anew, and is checked then. */
static bool is_out_of_hand(const struct changed_filing *c)
{
    const struct filing    *f = &c->filing;
    const enum filing_state state = f->context.state;
    if (f->id == 0 || state == FILING_DROPPED || c->is_withdrawn) return false;
    if (state == FILING_HELD) return f->context.fence_s != 0;
    return !filing_court_says(f,
                              BYTES_LIT("returned refused withdrawn deemed_withdrawn concluded"));
}

/* Year 0: none is set. */
static struct date hearing_day(const struct filing *f)
{
    DEFER(json_unref)
    json_t *status =
        f->status.n == 0 ? NULL : json_loadb((const char *)f->status.p, f->status.n, 0, NULL);
    DEFER(case_course_fini) struct case_course c = {0};
    return case_course_decode(status, NULL, &c) == GZ_OK ? case_course_hearing_day(&c)
                                                         : (struct date){0};
}

/* --- what has not left yet -------------------------------------------------------------------- */

static enum gz_err note_newest_papers(void *ctx, const struct filing *f)
{
    if (filing_has_suit_papers(f)) *(int64_t *)ctx = f->id;
    return GZ_OK;
}

/* Papers that wait for their turn, for a busy court or for a robot's hours, and of which no sending
 * can take effect, end as if they were refused for this defect: a person hands in newer ones. What
 * a court has lost goes again as it was. In the transaction. */
static enum gz_err hold_papers(struct db *db, int64_t filing_id)
{
    DEFER(filing_fini) struct filing f = {0};
    DEFER(json_unref)
    json_t *defects = json_pack("[{s:s, s:s, s:s, s:s}]", "code", "changed", "pointer", "",
                                "detail", NOT_SENT, "hinders", "receipt");
    const struct filing_papers papers = {.detail = defects};
    enum filing_act_kind       act;
    TRY(filing_get_id(db, filing_id, &f));
    if (!filing_is_unsent(&f)) return GZ_OK;
    TRY(site_task_take_back(db, &f, clock_now()));
    if (f.context.state != FILING_READY) return GZ_OK;
    const int64_t sent_s = f.context.sent_s;
    TRY(filing_happen(db, &f, (struct filing_event){.kind = FILING_DUE}, NULL, &act, NULL));
    f.context.sent_s = sent_s;
    return filing_happen(db, &f, (struct filing_event){.kind = FILING_DEFECTS}, &papers, &act,
                         NULL);
}

static enum gz_err hold_unsent_papers(struct db *db, const struct suit *s)
{
    int64_t id = 0;
    TRY(filing_of_suit(db, s->id, note_newest_papers, &id));
    return hold_papers(db, id);
}

enum gz_err changed_filing_hold(struct db *db, int64_t filing_id)
{
    DB_BEGIN(db);
    TRY(hold_papers(db, filing_id));
    TRY(db_commit(db));
    return GZ_BUSY;
}

enum gz_err changed_filing_let_go(const struct litigation *l, const struct filing *f, uint64_t *seq)
{
    DEFER(suit_fini) struct suit                 s = {0};
    DEFER(suit_changes_fini) struct suit_changes c = {0};
    *seq = 0;
    if (!filing_has_suit_papers(f) || !filing_is_unsent(f)) return GZ_OK;
    TRY(suit_get_id(l->db, f->suit_id, &s));
    TRY(suit_changes_find(l, &s, &c));
    *seq = c.seq;
    return c.rows == NULL ? GZ_OK : changed_filing_hold(l->db, f->id);
}

enum gz_err changed_filing_check_sending(const struct litigation *l, int64_t filing_id,
                                         struct buf *why)
{
    DEFER(filing_fini) struct filing             f = {0};
    DEFER(suit_fini) struct suit                 s = {0};
    DEFER(suit_changes_fini) struct suit_changes c = {0};
    TRY(filing_get_id(l->db, filing_id, &f));
    if (!filing_has_suit_papers(&f)) return GZ_OK;
    TRY(suit_get_id(l->db, f.suit_id, &s));
    const bool is_redrafted = !hash_eq(f.approved, s.content);
    if (!is_redrafted) TRY(suit_changes_find(l, &s, &c));
    if (!is_redrafted && c.rows == NULL) return GZ_OK;
    return refuse(why, GZ_CONFLICT,
                  is_redrafted ? "本案已重新起草，原材料未提交：请复核后再提交" : NOT_SENT);
}

/* --- what was told ---------------------------------------------------------------------------- */

/* The audit trail remembers it when the task is done: "S20261221-0001 17", up to this record. */
static enum gz_err note_told(void *ctx, int64_t id, const struct audit *a)
{
    uint64_t    *until = ctx, seq;
    const size_t blank = bytes_find(a->detail, ' ');
    (void)id;
    if (bytes_eq(a->action, BYTES_LIT(TOLD_ACTION)) && blank < a->detail.n &&
        text_to_u64(bytes_slice(a->detail, blank + 1, a->detail.n), UINT64_MAX, &seq) == GZ_OK)
        *until = seq;
    return GZ_OK;
}

static enum gz_err find_told(struct db *db, const struct suit *s, uint64_t *out)
{
    struct matter m;
    TRY(matter_get_id(db, s->matter_id, &m));
    return audit_list_matter(db, bytes_str(m.handle), note_told, out);
}

static enum gz_err note_act(struct db *db, const struct filing *f, const char *who,
                            const char *action, const char *said)
{
    struct matter m;
    char          detail[FILING_REFERENCE_MAX + DECISION_MAX + 2];
    TRY(matter_get_id(db, f->matter_id, &m));
    (void)snprintf(detail, sizeof detail, "%s %s", f->reference, said);
    const struct audit a = {.at_ms = time_to_ms(clock_now()),
                            .action = bytes_str(action),
                            .matter = bytes_str(m.handle),
                            .who = bytes_str(who),
                            .detail = bytes_str(detail)};
    return audit_add(db, &a);
}

static enum gz_err note_seen_to(struct db *db, const struct filing *f, uint64_t seq)
{
    char until[TEXT_U64_SIZE];
    (void)snprintf(until, sizeof until, "%llu", (unsigned long long)seq);
    return note_act(db, f, "guzheng", TOLD_ACTION, until);
}

/* What has undone a change is no news later either. */
static enum gz_err end_task(struct db *db, const struct filing *f,
                            const struct suit_changes *changes)
{
    TRY(change_task_end(db, f->id));
    return changes->rows != NULL || changes->seq == 0 ? GZ_OK : note_seen_to(db, f, changes->seq);
}

/* More news never put off a last day, and need a reason of their own. */
static enum gz_err put_task(struct db *db, const struct changed_filing *c, uint64_t from,
                            const struct suit_changes *changes)
{
    struct change_task t = c->task;
    const struct time  now = clock_now();
    const struct date  due =
        change_last_day(changes->reasons, date_in_beijing(now), hearing_day(&c->filing));
    if (t.from == from && t.until >= changes->seq) return GZ_OK;
    if (t.from != from || date_to_days(due) < date_to_days(t.due)) t.due = due;
    if (c->is_amended) t.amendment = 0;
    t.from = from;
    t.until = changes->seq;
    t.reasons = changes->reasons;
    t.told_ms = time_to_ms(now);
    t.reason_by = 0;
    t.reason[0] = 0;
    log_line(LOG_WARNING, "filing", "a person is needed reference=%s task=%s", c->filing.reference,
             filing_task_name(FILING_TASK_CHANGED));
    TRY(change_task_put(db, &t));
    return note_seen_to(db, &c->filing, t.until);
}

/* Behind this record lies what the court does not know, and nobody has seen to. */
static enum gz_err find_untold(const struct litigation *l, const struct suit *s,
                               const struct changed_filing *c, uint64_t *from)
{
    struct loan_news news;
    uint64_t         told = 0;
    *from = c->is_amended && c->task.amended > c->task.from ? c->task.amended : c->task.from;
    if (*from != 0) return GZ_OK;
    TRY(suit_seen_seq(l, s, from));
    TRY(loan_news_behind(l->db, s->matter_id, *from, &news));
    if (news.seq != 0) TRY(find_told(l->db, s, &told));
    if (told > *from) *from = told;
    return GZ_OK;
}

/* What is paid after the hearing counts in the enforcement. */
static bool is_for_the_court(const struct changed_filing *c, const struct suit_changes *changes)
{
    const struct date hearing = hearing_day(&c->filing);
    return changes->rows != NULL && is_out_of_hand(c) &&
           (changes->reasons != CHANGE_PAID || hearing.year == 0 ||
            date_to_days(changes->first_paid_on) <= date_to_days(hearing));
}

enum gz_err changed_filing_tell_found(const struct litigation *l, const struct suit *s,
                                      const struct suit_changes *found)
{
    DEFER(changed_filing_fini) struct changed_filing c = {0};
    DEFER(suit_changes_fini) struct suit_changes     own = {0};
    DEFER(suit_fini) struct suit                     now = {0};
    uint64_t                                         from = 0, seen = 0;
    const struct suit_changes                       *changes = &own;
    TRY(read_filing(l->db, s, &c));
    const struct change_task before = c.task;
    if (s->state != SUIT_DROPPED && is_out_of_hand(&c)) {
        TRY(find_untold(l, s, &c, &from));
        TRY(suit_seen_seq(l, s, &seen));
        if (found != NULL && !found->is_corrected && from == seen && found->seq >= before.until)
            changes = found;
        else TRY(suit_changes_since(l, s, from, &own));
    }
    if (changes->rows == NULL && before.from == 0) return GZ_OK;
    DB_BEGIN(l->db);
    TRY(suit_get_id(l->db, s->id, &now));
    if (!hash_eq(now.content, s->content)) return GZ_OK; /* the new draft is looked at by itself */
    if (changes->rows != NULL) TRY(hold_unsent_papers(l->db, s));
    TRY(read_filing(l->db, s, &c));
    /* Somebody has ended the task, or told later news, while the loan was read. */
    const bool is_late = (before.from != 0 && c.task.from == 0) ||
                         (c.task.until != before.until && c.task.until > changes->seq);
    if (!is_late && is_for_the_court(&c, changes)) TRY(put_task(l->db, &c, from, changes));
    else if (!is_late) TRY(end_task(l->db, &c.filing, changes));
    return db_commit(l->db);
}

enum gz_err changed_filing_tell(const struct litigation *l, const struct suit *s)
{
    return changed_filing_tell_found(l, s, NULL);
}

enum gz_err changed_filing_task(struct db *db, const struct suit *s, struct change_task *out)
{
    DEFER(changed_filing_fini) struct changed_filing c = {0};
    TRY(read_filing(db, s, &c));
    *out = c.task;
    return GZ_OK;
}

enum gz_err changed_filing_changes(const struct litigation *l, const struct suit *s,
                                   struct suit_changes *out)
{
    struct change_task t;
    TRY(changed_filing_task(l->db, s, &t));
    return t.from == 0 ? GZ_OK : suit_changes_since(l, s, t.from, out);
}

/* --- what staff do about it ------------------------------------------------------------------- */

static bool is_covered(const struct change_task *t, struct amended_changes covered)
{
    return t->from != 0 && covered.seq > t->from && (t->reasons & ~covered.reasons) == 0;
}

enum gz_err changed_filing_amend(struct db *db, int64_t first_id, int64_t amendment_id,
                                 struct amended_changes covered)
{
    struct change_task t;
    TRY(change_task_get(db, first_id, &t));
    if (!is_covered(&t, covered)) return GZ_OK;
    t.amendment = amendment_id;
    t.amended = covered.seq < t.until ? covered.seq : t.until;
    return change_task_put(db, &t);
}

enum gz_err changed_filing_pass(struct db *db, const struct suit *s, struct amended_changes covered)
{
    struct change_task t;
    TRY(changed_filing_task(db, s, &t));
    if (!is_covered(&t, covered)) return GZ_OK;
    if (covered.seq >= t.until) return change_task_end(db, t.filing_id);
    t.from = covered.seq;
    return change_task_put(db, &t);
}

static enum gz_err give_reason(struct db *db, const struct account *by, struct changed_filing *c,
                               struct bytes reason, struct buf *why)
{
    if (form_trim(reason).n == 0 || reason.n > DECISION_MAX)
        return refuse(why, GZ_MALFORMED,
                      "按原内容继续须写明理由（最多133个汉字），再由另一位复核人确认；"
                      "或向法院申请变更、撤诉");
    c->task.reason_by = by->id;
    (void)snprintf(c->task.reason, sizeof c->task.reason, "%.*s", (int)reason.n,
                   (const char *)reason.p);
    TRY(change_task_put(db, &c->task));
    return note_act(db, &c->filing, by->name, "suit_change_reasoned", c->task.reason);
}

static enum gz_err confirm_reason(struct db *db, const struct account *by,
                                  const struct changed_filing *c, struct bytes reason,
                                  struct buf *why)
{
    if (reason.n > 0 && !bytes_eq(reason, bytes_str(c->task.reason)))
        return refuse(why, GZ_CONFLICT, "待确认的理由已变更：请先查看当前理由");
    TRY(change_task_end(db, c->filing.id));
    return note_act(db, &c->filing, by->name, "suit_change_confirmed", c->task.reason);
}

enum gz_err changed_filing_go_on(struct db *db, const struct account *by, struct bytes reference,
                                 struct bytes reason, struct buf *why)
{
    DEFER(changed_filing_fini) struct changed_filing c = {0};
    DB_BEGIN(db);
    TRY(filing_get(db, reference, &c.filing));
    TRY(change_task_get(db, c.filing.id, &c.task));
    if (c.task.from == 0) return GZ_MISSING;
    TRY(change_task_may_confirm(&c.task, by) ? confirm_reason(db, by, &c, reason, why)
                                             : give_reason(db, by, &c, reason, why));
    return db_commit(db);
}
