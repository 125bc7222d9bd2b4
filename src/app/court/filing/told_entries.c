#include "app/court/filing/told_entries.h"

#include <stdio.h>
#include <stdlib.h>

#include "app/court/case_members.h"
#include "app/court/filing/suit_request.h"
#include "app/court/filing_status.h"
#include "base/beijing.h"
#include "base/refusal.h"
#include "base/text.h"
#include "host/json_ref.h"
#include "host/json_value.h"
#include "store/court/call_back.h"
#include "store/court/case_link.h"
#include "store/court/notice_due.h"
#include "store/court/regained.h"
#include "store/court/told_entry.h"
#include "store/evidence/audit.h"

/* --- what a filer says ------------------------------------------------------------------------ */

enum { DOCKET_MAX = 1000, LIST_MAX = 100, WORD_MAX = 64, TEXT_MAX = DESK_TEXT_MAX };

static bool is_text(const json_t *value, size_t max)
{
    return json_is_string(value) && json_string_length(value) <= max;
}

static bool is_moment(const json_t *value)
{
    struct time t;
    return json_is_string(value) && time_decode(bytes_str(json_string_value(value)), &t) == GZ_OK;
}

static bool is_paper(const json_t *value)
{
    return is_text(json_object_get(value, "slot"), WORD_MAX) &&
           is_text(json_object_get(value, "name"), TEXT_MAX) &&
           filing_is_digest(bytes_str(json_member_str(value, "sm3")));
}

static bool is_list(const json_t *value, bool (*is_item)(const json_t *))
{
    if (!json_is_array(value) || json_array_size(value) > LIST_MAX) return false;
    JSON_EACH(item, value)
        if (!is_item(item)) return false;
    return true;
}

static bool is_word(const json_t *value)
{
    return is_text(value, WORD_MAX);
}

static bool is_room(const json_t *value)
{
    return is_text(value, CASE_ROOM_MAX);
}

static bool is_number(const json_t *value)
{
    return json_is_integer(value) && json_integer_value(value) >= 0;
}

static bool is_flag(const json_t *value)
{
    return json_is_boolean(value);
}

static bool is_day(const json_t *value)
{
    struct date d;
    return json_is_string(value) && date_decode(bytes_str(json_string_value(value)), &d) == GZ_OK;
}

/* It will be handed out as an entry of ours, so it has the form of one, and nothing else. */
static bool fits_docket(const char *name, const json_t *value)
{
    static const struct {
        const char *name;
        bool (*fits)(const json_t *);
        bool is_list;
    } members[] = {
        {"at", is_moment, false},     {"by", is_word, false},        {"code", is_word, false},
        {"when", is_moment, false},   {"party", is_number, false},   {"until", is_day, false},
        {"result", is_word, false},   {"judge", is_word, false},     {"room", is_room, false},
        {"days", is_number, false},   {"thing", is_word, false},     {"rows", is_word, true},
        {"items", is_number, true},   {"files", is_paper, true},     {"reasons", is_word, true},
        {"set_aside", is_word, true}, {"strikes", is_moment, false}, {"entered", is_flag, false},
        {"paper", is_number, false},  {"came_on", is_day, false},    {"late", is_flag, false}};
    if (strcmp(name, "text") == 0 || strcmp(name, "reason") == 0) return is_text(value, TEXT_MAX);
    for (size_t i = 0; i < COUNT_OF(members); i++)
        if (strcmp(members[i].name, name) == 0)
            return members[i].is_list ? is_list(value, members[i].fits) : members[i].fits(value);
    return false;
}

static bool is_entry(const json_t *entry)
{
    const char   *name, *code = json_member_str(entry, "code");
    const json_t *value;
    if (json_object_get(entry, "at") == NULL || code[0] == 0) return false;
    if (strspn(code, "abcdefghijklmnopqrstuvwxyz0123456789_") != strlen(code)) return false;
    json_object_foreach((json_t *)(uintptr_t)entry, name, value)
        if (!fits_docket(name, value)) return false;
    return true;
}

static bool is_reason(const json_t *value)
{
    return is_text(json_object_get(value, "pointer"), TEXT_MAX) &&
           is_text(json_object_get(value, "code"), WORD_MAX) &&
           is_text(json_object_get(value, "detail"), TEXT_MAX) &&
           is_text(json_object_get(value, "hinders"), WORD_MAX) && json_object_size(value) == 4;
}

/* What a request asks for stands in the status, not in its entry, as long as nobody has answered.
 */
static bool is_whole(const json_t *status, const json_t *entry)
{
    const json_t *asked = json_object_get(status, "supplement");
    const char   *open = court_state_name(COURT_SUPPLEMENT_DUE);
    if (strcmp(json_member_str(entry, "code"), open) != 0) return true;
    if (strcmp(json_member_str(status, "state"), open) != 0) return true;
    const size_t members = json_member_flag(asked, "takes_replies") ? 3 : 2;
    return is_day(json_object_get(asked, "due_by")) && json_object_size(asked) == members &&
           is_list(json_object_get(asked, "reasons"), is_reason);
}

/* --- what is missing -------------------------------------------------------------------------- */

/* Its own time, which stays when it is entered again. */
static const char *time_of_entry(const json_t *entry)
{
    const char *when = json_member_str(entry, "when");
    return when[0] != 0 ? when : json_member_str(entry, "at");
}

/* A struck step is often entered again for the same day, with one member put right. */
static bool is_put_right(const json_t *a, const json_t *b)
{
    static const char *const members[] = {"result", "until", "days", "room", "judge"};
    for (size_t i = 0; i < COUNT_OF(members); i++) {
        const json_t *x = json_object_get(a, members[i]), *y = json_object_get(b, members[i]);
        if (x != NULL && y != NULL && !json_equal(x, y)) return true;
    }
    return false;
}

static bool is_same_entry(const json_t *a, const json_t *b)
{
    const json_t *party = json_object_get(a, "party"), *other = json_object_get(b, "party");
    return strcmp(json_member_str(a, "code"), json_member_str(b, "code")) == 0 &&
           json_integer_value(party) == json_integer_value(other) && !is_put_right(a, b) &&
           strcmp(json_member_str(a, "thing"), json_member_str(b, "thing")) == 0 &&
           (strcmp(json_member_str(a, "at"), json_member_str(b, "at")) == 0 ||
            strcmp(time_of_entry(a), time_of_entry(b)) == 0);
}

static bool docket_has(const json_t *docket, const json_t *entry)
{
    JSON_EACH(own, docket)
        if (is_same_entry(own, entry)) return true;
    return false;
}

static bool is_by(const json_t *entry, enum court_actor actor)
{
    return strcmp(json_member_str(entry, "by"), court_actor_name(actor)) == 0;
}

static bool is_of_staff(const json_t *entry)
{
    return is_by(entry, BY_CLERK) || is_by(entry, BY_JUDGE);
}

/* A request that was answered, or a suit that got its number, is moved on by what comes back by
 * itself; its earlier steps are history. */
static bool is_overtaken(const json_t *docket, size_t at)
{
    enum court_state s;
    for (size_t i = at + 1; i < json_array_size(docket); i++) {
        const json_t *later = json_array_get(docket, i);
        if (!is_of_staff(later) && court_state_of(json_member_str(later, "code"), &s) == GZ_OK)
            return true;
    }
    return false;
}

/* "moves": it moves the filing. "supplement", "court": what the last status says with it. */
static json_t *told_json(const json_t *status, const json_t *docket, size_t at)
{
    json_t     *entry = json_array_get(docket, at);
    const char *code = json_member_str(entry, "code");
    const bool  is_asked = strcmp(code, json_member_str(status, "state")) == 0;
    const bool  is_sent = strcmp(code, "transferred") == 0;
    return json_pack("{s:O, s:b, s:O*, s:O*}", "entry", entry, "moves", !is_overtaken(docket, at),
                     "supplement", is_asked ? json_object_get(status, "supplement") : NULL, "court",
                     is_sent ? json_object_get(status, "court") : NULL);
}

static enum gz_err add_told(struct db *db, const struct filing_row *f, const json_t *told)
{
    DEFER(told_entry_fini) struct told_entry t = {.filed_id = f->id};
    char *text = json_dumps(json_object_get(told, "entry"), JSON_COMPACT | JSON_SORT_KEYS);
    if (text == NULL) return GZ_MEMORY;
    t.sm3 = hash_of(SUITE_GM, bytes_str(text));
    free(text);
    text = told == NULL ? NULL : json_dumps(told, JSON_COMPACT);
    if (text == NULL) return GZ_MEMORY;
    const enum gz_err e = buf_add_str(&t.told, text);
    free(text);
    TRY(e);
    return told_entry_add(db, &t);
}

/* Papers that are not here yet are asked for when their step is entered. */
static enum gz_err keep_papers(struct db *db, const struct filing_row *f, const json_t *entry,
                               bool *has_all)
{
    *has_all = true;
    JSON_EACH(paper, json_object_get(entry, "files")) {
        struct hash   sm3;
        struct upload u = {0};
        TRY(text_from_hex(bytes_str(json_member_str(paper, "sm3")), sm3.b, sizeof sm3.b));
        const enum gz_err e = upload_get(db, f->filer_id, &sm3, &u);
        if (e != GZ_OK && e != GZ_MISSING) return e;
        if (e == GZ_OK && upload_is_whole(&u)) TRY(upload_keep(db, u.id, f->id));
        else *has_all = false;
    }
    return GZ_OK;
}

/* Each report on evidence was a record on the chain, as the receipt was. */
static bool was_recorded(const json_t *entry)
{
    return is_by(entry, BY_PLATFORM) && strcmp(json_member_str(entry, "code"), "verified") == 0 &&
           json_array_size(json_object_get(entry, "files")) > 0;
}

enum gz_err told_entries_take(struct db *db, const struct filing_row *f,
                              const struct held_filing *held)
{
    DEFER(json_unref) json_t *own = filing_status_load(f);
    const json_t             *docket = json_object_get(held->status, "docket");
    uint64_t                  records = 0;
    size_t                    i;
    const json_t             *entry;
    if (own == NULL) return GZ_CORRUPT;
    json_array_foreach(docket, i, entry) {
        bool has_all;
        if (i >= DOCKET_MAX) break;
        if (!is_entry(entry) || !is_whole(held->status, entry)) continue;
        if (docket_has(json_object_get(own, "docket"), entry)) continue;
        TRY(keep_papers(db, f, entry, &has_all));
        records += was_recorded(entry);
        if (!is_of_staff(entry)) continue;
        DEFER(json_unref) json_t *told = told_json(held->status, docket, i);
        TRY(add_told(db, f, told));
    }
    TRY(regained_add(db, records));
    return upload_keep(db, held->upload_id, f->id);
}

/* --- who decides ------------------------------------------------------------------------------ */

/* What takes a ruling or a judgment is the judge's. */
enum act told_entry_act(const json_t *entry)
{
    static const char *const rulings[] = {
        "refused",  "withdrawn", "deemed_withdrawn", "dismissed", "jurisdiction_ruled",
        "decision", "finding",   "appeal_decision",  "preserved", "released",
        "joined",   "dropped",   "effective"};
    for (size_t i = 0; i < COUNT_OF(rulings); i++)
        if (strcmp(rulings[i], json_member_str(entry, "code")) == 0) return ACT_DESK_RULE;
    return is_by(entry, BY_JUDGE) ? ACT_DESK_RULE : ACT_DESK_DECIDE;
}

/* Has it come back by itself? An approval is for the number alone. */
static bool is_back(const json_t *status, const json_t *entry)
{
    return docket_has(json_object_get(status, "docket"), entry) ||
           (strcmp(json_member_str(entry, "code"), "approved") == 0 &&
            json_object_get(status, "case_number") != NULL);
}

/* The next that waits behind *id. status: of f, as it is. */
static enum gz_err next_told(struct db *db, const struct filing_row *f, const json_t *status,
                             int64_t *id, json_t **told)
{
    for (;;) {
        DEFER(told_entry_fini) struct told_entry t = {0};
        TRY(told_entry_next(db, f->id, *id, &t));
        *id = t.id;
        DEFER(json_unref)
        json_t *found = json_loadb((const char *)t.told.p, t.told.n, 0, NULL);
        if (found == NULL) return GZ_CORRUPT;
        if (is_back(status, json_object_get(found, "entry"))) continue;
        *told = json_incref(found);
        return GZ_OK;
    }
}

enum gz_err told_entries_list(struct db *db, const struct filing_row *f, json_t **out)
{
    DEFER(json_unref) json_t *own = filing_status_load(f), *list = json_array();
    int64_t                   id = 0;
    enum gz_err               e;
    if (own == NULL || list == NULL) return GZ_CORRUPT;
    for (;;) {
        DEFER(json_unref) json_t *told = NULL;
        if ((e = next_told(db, f, own, &id, &told)) != GZ_OK) break;
        const json_t   *entry = json_object_get(told, "entry");
        const enum role whose = permission_first_role(told_entry_act(entry));
        json_t *row = json_pack("{s:I, s:s, s:O}", "id", (json_int_t)id, "role", role_name(whose),
                                "entry", entry);
        if (json_array_append_new(list, row) != 0) return GZ_MEMORY;
    }
    if (e != GZ_MISSING) return e;
    *out = json_incref(list);
    return GZ_OK;
}

enum gz_err told_entries_wait(struct db *db, const struct filing_row *f, bool *out)
{
    DEFER(json_unref) json_t *status = filing_status_load(f), *told = NULL;
    int64_t                   id = 0;
    const enum gz_err         e = next_told(db, f, status, &id, &told);
    *out = e == GZ_OK;
    return e == GZ_MISSING ? GZ_OK : e;
}

struct listing {
    struct db *db;
    json_t    *statuses;
};

static enum gz_err add_waiting(void *ctx, const struct filing_row *f)
{
    const struct listing *l = ctx;
    bool                  waits = false;
    TRY(told_entries_wait(l->db, f, &waits));
    if (!waits) return GZ_OK;
    return json_array_append_new(l->statuses, filing_status_load(f)) == 0 ? GZ_OK : GZ_MEMORY;
}

enum gz_err told_entries_filings(const struct court_desk *d, json_t **out)
{
    DEFER(json_unref) json_t *statuses = json_array();
    struct listing            l = {d->db, statuses};
    TRY(told_entry_filings(d->db, permit_unit(&d->permit), add_waiting, &l));
    *out = json_incref(statuses);
    return GZ_OK;
}

/* --- one press -------------------------------------------------------------------------------- */

/* A step that is being decided. */
struct deciding {
    struct court_desk       *desk;
    const struct desk_order *order;
    struct filing_row       *f;
    json_t                  *status, *told;
    const json_t            *entry;
    int64_t                  id;
    struct buf              *why;
};
static void deciding_fini(struct deciding *d)
{
    json_decref(d->status);
    json_decref(d->told);
}

static enum gz_err find_told(struct deciding *d)
{
    for (;;) {
        json_decref(d->told);
        d->told = NULL;
        const enum gz_err e = next_told(d->desk->db, d->f, d->status, &d->id, &d->told);
        if (e == GZ_MISSING) return refuse(d->why, e, "该申请无待当前用户补登的此节点");
        TRY(e);
        d->entry = json_object_get(d->told, "entry");
        const bool is_his = account_may(&d->desk->who, told_entry_act(d->entry));
        if (d->order->entry == 0 && is_his) return GZ_OK;
        if (d->order->entry != d->id) continue;
        return is_his ? GZ_OK : refuse(d->why, GZ_DENIED, PERMISSION_REFUSAL);
    }
}

/* The number itself comes from the case system, which knows the suit by its first receipt. */
static enum gz_err link_again(const struct deciding *d)
{
    struct case_link link;
    if (json_object_get(d->status, "case_number") != NULL) return GZ_OK;
    const enum gz_err e = case_link_get(d->desk->db, d->f->id, &link);
    if (e != GZ_MISSING) return e;
    link = (struct case_link){.filed_id = d->f->id,
                              .next_ms = time_to_ms(d->desk->now),
                              .told_event = INT64_MAX}; /* its clerk has decided already */
    return case_link_set(d->desk->db, &link);
}

static enum gz_err transfer_again(const struct deciding *d)
{
    const struct court_policy *p =
        court_rules_on(d->desk->court->rules, date_in_beijing(d->desk->now));
    const char      *court = json_member_str(d->told, "court");
    struct court_row row;
    if (court[0] == 0) return GZ_OK; /* it went on from there */
    if (!court_policy_court(p, bytes_str(court), &row))
        return refuse(d->why, GZ_CONFLICT, "所指法院不存在：请否认该节点后重新移送");
    return filing_transfer(d->desk->db, d->f, row.code, d->desk->now);
}

static enum gz_err move_again(const struct deciding *d, enum court_actor by)
{
    const char      *code = json_member_str(d->entry, "code");
    json_t          *asked = json_object_get(d->told, "supplement");
    enum court_state to;
    if (!json_member_flag(d->told, "moves")) return GZ_OK;
    if (strcmp(code, "transferred") == 0) return transfer_again(d);
    if (strcmp(code, "approved") == 0) return link_again(d);
    if (court_state_of(code, &to) != GZ_OK || to == d->f->state) return GZ_OK;
    /* Nobody has signed who did it: a filer's word must not let a clerk rule. */
    const bool may_decide =
        by == BY_JUDGE || (to == COURT_ACCEPTED && suit_request_is_registered(d->f));
    if (d->f->about_id != 0 && d->f->state == COURT_RECEIVED && may_decide) {
        d->f->state = to; /* the ruling on a request, or its registration */
        return GZ_OK;
    }
    if (court_state_move(&d->f->state, by, to) != GZ_OK)
        return refuse(d->why, GZ_CONFLICT,
                      "该申请的当前状态尚不允许该节点：请先补登前序节点，或等待办案系统分配案号");
    return asked == NULL || json_object_set(d->status, "supplement", asked) == 0 ? GZ_OK
                                                                                 : GZ_MEMORY;
}

/* The acceptance's paper; a ruling on a request is a notice too. */
static bool brings_notice(const json_t *entry)
{
    JSON_EACH(paper, json_object_get(entry, "files"))
        if (strcmp(json_member_str(paper, "slot"), "notice") == 0) return true;
    return false;
}

static enum gz_err enter_told(const struct deciding *d)
{
    const enum court_actor    by = told_entry_act(d->entry) == ACT_DESK_RULE ? BY_JUDGE : BY_CLERK;
    struct db                *db = d->desk->db;
    bool                      has_all;
    const struct docket_draft e = {.by = by,
                                   .code = json_member_str(d->entry, "code"),
                                   .at = d->desk->now,
                                   .when = time_of_entry(d->entry),
                                   .more = d->entry};
    TRY(keep_papers(db, d->f, d->entry, &has_all));
    if (brings_notice(d->entry)) TRY(notice_due_end(db, d->f->id));
    if (!has_all)
        return refuse(d->why, GZ_CONFLICT,
                      "该节点的文书尚未传回：请申请人重新上传，或否认该节点后重新办理");
    TRY(move_again(d, by));
    TRY(filing_status_change(d->f, d->status, &e));
    TRY(filing_row_set(db, d->f));
    return call_back_now(db, d->f, d->desk->now);
}

static enum gz_err note_decision(const struct deciding *d)
{
    char detail[FILING_REFERENCE_MAX + FILING_CODE_MAX + 16];
    (void)snprintf(detail, sizeof detail, "%s %s %s", d->f->reference, d->order->act,
                   json_member_str(d->entry, "code"));
    return audit_add(d->desk->db, &(struct audit){.at_ms = time_to_ms(d->desk->now),
                                                  .action = BYTES_LIT("court_told"),
                                                  .who = bytes_str(d->desk->who.name),
                                                  .detail = bytes_str(detail)});
}

enum gz_err told_entry_decide(struct court_desk *desk, const struct desk_order *o,
                              struct filing_row *out, struct buf *why)
{
    DEFER(deciding_fini) struct deciding d = {.desk = desk, .order = o, .f = out, .why = why};
    const bool                           is_true = strcmp(o->act, "enter") == 0;
    DB_BEGIN(desk->db);
    TRY(desk_find(desk, o->reference, out, why));
    d.status = filing_status_load(out);
    if (d.status == NULL) return GZ_CORRUPT;
    TRY(find_told(&d));
    if (is_true) TRY(enter_told(&d));
    TRY(told_entry_settle(desk->db, d.id, is_true ? TOLD_ENTERED : TOLD_REJECTED));
    TRY(note_decision(&d));
    return db_commit(desk->db);
}
