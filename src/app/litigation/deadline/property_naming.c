#include "app/litigation/deadline/property_naming.h"

#include <stdio.h>
#include <string.h>

#include "app/litigation/history/course/enforcement_measure.h"
#include "app/litigation/history/course/property_fields.h"
#include "base/refusal.h"
#include "base/text.h"
#include "host/host.h"
#include "host/json_ref.h"
#include "host/json_type_conversions.h"

#define ENDS_YES   "解除"
#define ENDS_NO    "不解除"
#define STALE_PICK "所选的财产、查封或措施已有变更：请刷新页面后重新选择"

struct naming {
    struct property_naming      *request;
    const struct property_list  *list;
    struct property_entry        e;
    const struct property_entry *was; /* the corrected entry, or NULL */
    struct property_pick         pick;
    bool                         is_new; /* Staff say that the thing is none of the list's. */
    const char                  *token;
    struct memory_pool           pool;
};

static void naming_fini(struct naming *x)
{
    pool_fini(&x->pool);
}

static const char *input_text(const struct naming *x, const char *key)
{
    return json_member_str(x->request->input, key);
}

static enum gz_err reject_name(const struct naming *x, enum gz_err code, const char *sentence)
{
    return refuse(x->request->why, code, sentence);
}

unsigned property_naming_picks_of(const char *event)
{
    if (strcmp(event, "preserved") == 0) return PICK_FREEZES | PICK_THINGS;
    if (strcmp(event, "released") == 0) return PICK_FREEZES;
    if (strcmp(event, "measure") == 0) return PICK_THINGS;
    return strcmp(event, "measure_lifted") == 0 ? PICK_LIFTABLE : 0;
}

/* --- identifiers ------------------------------------------------------------------------------ */

/* A request that is sent again with its token gets the same identifiers, and so repeats itself. */
static const char *new_id(struct naming *x, const char *of)
{
    uint8_t random[16];
    char    text[2 * sizeof random + 1];
    random_bytes(random, sizeof random);
    text_to_hex(BYTES_OF(random), text);
    return pool_copy_string(&x->pool,
                            bytes_str(property_id_of(of, x->token[0] != 0 ? x->token : text).text));
}

static void name_thing(struct naming *x, const struct property *row)
{
    if (row == NULL) return;
    x->e.thing = row->id;
    x->e.name = pool_copy_string(
        &x->pool, bytes_str(note_asset_or_party_key_from_name(bytes_str(row->name)).text));
    if (x->e.owner[0] == 0) x->e.owner = row->owners;
    if (x->e.kind == CHOICE_NONE) x->e.kind = row->kind;
}

static enum gz_err name_new_thing(struct naming *x)
{
    if (x->e.name[0] == 0) return reject_name(x, GZ_MALFORMED, "“财产”未填写");
    x->e.thing = new_id(x, "thing");
    /* The list would otherwise take a request of that name for this thing's. */
    POOL_EACH(row, x->list->rows)
        if (row->is_lead && strcmp(row->name, x->e.name) == 0) x->e.other = row->id;
    return GZ_OK;
}

static void name_freeze(struct naming *x, const struct property_freeze *f)
{
    if (x->e.kind == CHOICE_NONE) x->e.kind = f->kind;
    if (input_text(x, "rank")[0] == 0) x->e.is_waiting = f->is_waiting;
    x->e.freeze = f->id;
    name_thing(x, property_by_row(x->list, f->row));
}

static struct property_named as_named(const struct property_entry *e)
{
    return (struct property_named){e->name, e->owner[0] != 0 ? e->owner : e->party, e->on, e->until,
                                   e->is_waiting};
}

static enum gz_err ask_which(const struct naming *x, const char *question)
{
    return refuse_all(x->request->why, GZ_CONFLICT, "本案已有同名财产“", x->e.name, "”：请在“",
                      PICK_LABEL, "”中选择", question);
}

/* --- freezes ---------------------------------------------------------------------------------- */

static enum gz_err reject_repetition(struct naming *x, const struct property_entry *known)
{
    x->request->repeated = known->record;
    return reject_name(x, GZ_CONFLICT, "该记录已存在，无需重复登记");
}

static enum gz_err name_freeze_by_name(struct naming *x)
{
    const struct property_named row = as_named(&x->e);
    POOL_EACH(known, x->list->entries)
        if ((!known->is_revoked || x->request->counts_revoked) &&
            property_entry_repeats(known, row))
            return reject_repetition(x, known);
    const struct property_match match = property_match_freeze(x->list, row);
    if (match.kind == MATCH_UNCLEAR)
        return ask_which(x, "是续行、对它的又一次查封、冻结，还是" PICK_NEW_LABEL);
    x->pick.thing = match.thing;
    return GZ_OK;
}

static enum gz_err name_term(struct naming *x)
{
    if (x->pick.freeze != NULL) {
        name_freeze(x, x->pick.freeze);
        return GZ_OK;
    }
    if (x->pick.thing == NULL && !x->is_new) TRY(name_freeze_by_name(x));
    x->e.freeze = new_id(x, "freeze");
    name_thing(x, x->pick.thing);
    return x->pick.thing != NULL ? GZ_OK : name_new_thing(x);
}

static enum gz_err name_released_freeze(struct naming *x)
{
    const struct property_freeze *found = x->pick.freeze;
    const struct property_named   row = {x->e.name, .owner = ""};
    if (found == NULL && x->e.name[0] == 0)
        return reject_name(x, GZ_MALFORMED, "“" PICK_LABEL "”未选择：请选择解除的查封、冻结");
    POOL_EACH(f, x->list->freezes) {
        if (x->pick.freeze != NULL || f->end == FREEZE_END_RELEASED ||
            !property_is_namesake(x->list, property_by_row(x->list, f->row), row))
            continue;
        if (found != NULL) return ask_which(x, "解除的是哪一次查封、冻结");
        found = f;
    }
    if (found == NULL)
        return reject_name(x, GZ_CONFLICT,
                           "本案没有该财产尚未解除的查封、冻结：请核对名称，或先登记查封");
    name_freeze(x, found);
    return GZ_OK;
}

static enum gz_err check_freeze_has_begun(const struct naming *x)
{
    POOL_EACH(e, x->list->entries)
        if (!e->is_revoked && e->act == PROPERTY_FREEZE && strcmp(e->freeze, x->e.freeze) == 0 &&
            !date_is_before(x->e.on, e->on))
            return GZ_OK;
    return reject_name(x, GZ_MALFORMED, "所填日期早于该次查封、冻结之日：请对照文书核对");
}

/* The list itself tells to which day the term would count. A sheet's freeze keeps its first day, so
 * its end is held against today. LAW 民诉解释#485 */
static struct date find_lawful_end(struct naming *x)
{
    struct property_entries trial = {0};
    struct property_entry   e = x->e;
    if (x->was != NULL && x->was->is_from_sheet)
        return date_is_same(e.until, x->was->until)
                   ? e.until
                   : property_lawful_end(e.kind, x->request->today, (struct date){0});
    e.record = e.origin = "~"; /* after every evidence number */
    POOL_EACH(known, x->list->entries)
        if (known != x->was && strstr(known->freeze, e.freeze) != NULL)
            POOL_APPEND(&x->pool, trial, known);
    POOL_APPEND(&x->pool, trial, &e);
    const struct property_list list = property_list_build(trial, &x->pool);
    POOL_EACH(one, list.events)
        if (one->event.record != NULL && strcmp(one->event.record, e.record) == 0)
            return one->event.until;
    return e.until;
}

static enum gz_err check_term(struct naming *x, const json_t *entry)
{
    const struct date lawful = date_is_known(x->e.until) ? find_lawful_end(x) : x->e.until;
    if (date_is_before(x->e.until, x->e.on))
        return reject_name(x, GZ_MALFORMED, "“到期日”早于所填的起始日：请对照文书核对日期");
    if (!date_is_before(lawful, x->e.until) || property_fields_has_term_reason(entry)) return GZ_OK;
    return refuse_all(x->request->why, GZ_MALFORMED,
                      "“到期日”超过法定最长期限（存款一年，动产二年，其他三年），最晚应为 ",
                      iso_date_text_of(lawful).text, "：请核对日期和种类；文书确是如此的，请填写“",
                      TERM_REASON_LABEL, "”，续行仍按该日提醒");
}

/* --- measures and sales ----------------------------------------------------------------------- */

/* A measure need not name a thing. */
static enum gz_err name_thing_of_measure(struct naming *x)
{
    const struct property *found = x->pick.thing;
    POOL_EACH(row, x->list->rows) {
        if (x->pick.thing != NULL || x->is_new || x->e.name[0] == 0 ||
            !property_is_namesake(x->list, row, as_named(&x->e)))
            continue;
        if (found != NULL) return ask_which(x, "是其中哪一项，还是" PICK_NEW_LABEL);
        found = row;
    }
    name_thing(x, found);
    return found != NULL || (x->e.name[0] == 0 && !x->is_new) ? GZ_OK : name_new_thing(x);
}

static void name_measure(struct naming *x, const struct property_measure *m)
{
    x->e.measure = m->id;
    x->e.measure_kind = m->kind;
    name_thing(x, property_by_row(x->list, m->row));
}

static bool is_described(const struct naming *x, const struct property_measure *m)
{
    const struct property *row = property_by_row(x->list, m->row);
    const char            *owner = property_measure_owner(x->list, m);
    const bool is_sale = m->result == MEASURE_IS_SOLD && x->e.measure_kind == MEASURE_SALE;
    if ((m->kind != x->e.measure_kind && !is_sale) || date_is_before(x->e.on, m->on)) return false;
    if (x->e.party[0] != 0 && owner[0] != 0 && strcmp(owner, x->e.party) != 0) return false;
    return x->e.name[0] == 0 ||
           (row != NULL &&
            property_is_namesake(x->list, row, (struct property_named){x->e.name, .owner = ""}));
}

static enum gz_err name_lifted_measure(struct naming *x, struct property_picks open)
{
    const struct property_measure *found = x->pick.measure;
    POOL_EACH(one, open) {
        if (x->pick.measure != NULL || !is_described(x, one->measure)) continue;
        if (found != NULL)
            return reject_name(x, GZ_CONFLICT,
                               "本案有多项这样的措施：请在“" PICK_LABEL "”中选择一项");
        found = one->measure;
    }
    if (found == NULL)
        return reject_name(
            x, GZ_CONFLICT,
            "解除日之前未登记过该项措施：请核对措施、被执行人和财产，或先登记“执行措施”");
    name_measure(x, found);
    return GZ_OK;
}

/* A sale needs no earlier step, since another court may have sold first. LAW 民诉解释#506 */
static enum gz_err name_sale(struct naming *x)
{
    const struct property_measure *m = x->pick.measure;
    if (m == NULL) {
        x->e.measure = new_id(x, "measure");
        return name_thing_of_measure(x);
    }
    const bool takes_ruling = m->kind == MEASURE_IN_KIND || property_measure_is_sale(m) ||
                              property_measure_is_open_listing(m);
    if (!takes_ruling ||
        (x->e.act != PROPERTY_RULED && (m->is_stored || !date_is_known(m->ruled_on))))
        return reject_name(x, GZ_CONFLICT, STALE_PICK);
    if (x->e.act == PROPERTY_UNSOLD)
        return reject_name(x, GZ_CONFLICT,
                           "该次拍卖已有成交裁定：流拍的是另一次的，请另行登记拍卖结果");
    name_measure(x, m);
    return GZ_OK;
}

static enum gz_err check_measure_has_begun(const struct naming *x)
{
    const struct property_measure *m = property_measure_by_id(x->list, x->e.measure);
    if (m == NULL || (x->was != NULL && strcmp(m->record, x->was->record) == 0)) return GZ_OK;
    const struct date begun = m->has_bid ? m->ended_on : m->on;
    return date_is_before(x->e.on, begun)
               ? refuse_all(x->request->why, GZ_MALFORMED, "所填日期早于",
                            property_pick_measure_word(m), "之日 ", iso_date_text_of(begun).text,
                            "：请对照文书核对")
               : GZ_OK;
}

static bool may_end(const struct property_freeze *f, const char *record)
{
    return f->end != FREEZE_END_RELEASED || (record[0] != 0 && strcmp(f->released_by, record) == 0);
}

struct ends_key {
    char text[sizeof "ends_" + sizeof(struct property_id)];
};
static struct ends_key key_of_answer(const struct property_freeze *f)
{
    struct ends_key key;
    (void)snprintf(key.text, sizeof key.text, "ends_%s", f->id);
    return key;
}

void property_naming_declare_ends(struct form *form, const struct loan_history *h,
                                  const struct property *row, const char *record, json_t *when)
{
    DEFER(pool_fini) struct memory_pool pool = {0};
    DEFER(json_unref) json_t           *is_whole =
        json_pack("{s:s, s:[s]}", "key", "extent", "is", EXTENT_WHOLE);
    const struct property_list *list = case_property_list(h);
    size_t                      n = 0;
    PROPERTY_EACH(f, list, freezes, row) n += may_end(f, record);
    PROPERTY_EACH(f, list, freezes, row) {
        if (!may_end(f, record)) continue;
        const struct ends_key key = key_of_answer(f);
        const char           *known = f->end == FREEZE_END_RELEASED ? ENDS_YES
                                      : record[0] != 0              ? ENDS_NO
                                      : n == 1                      ? ENDS_YES
                                                                    : NULL;
        form_declare_and_read_field(
            form,
            &(struct form_field){key.text,
                                 f->end == FREEZE_END_RELEASED
                                     ? property_freeze_word(f->kind, f->name)
                                     : property_pick_describe_term(f, &pool),
                                 TYPED_CHOICE, .is_optional = true,
                                 .choices = FORM_CHOICES({ENDS_YES, NULL}, {ENDS_NO, NULL}),
                                 .hint = "全部处置的，查封、冻结随之解除，不再提醒续行。"},
            known);
        json_t *field = json_array_get(form->fields, json_array_size(form->fields) - 1);
        json_object_set(field, "when", when != NULL ? when : is_whole);
        json_object_set(field, "needed_when", is_whole);
    }
}

/* A thing's only freeze ends with it, unless staff say otherwise. Of several, one may be of another
 * thing that was taken for this one, so each needs an answer. LAW 查封规定#27 */
static enum gz_err name_ended_freezes(struct naming *x)
{
    DEFER(buf_fini) struct buf ids = {0};
    const struct property     *row = property_by_id(x->list, x->e.thing);
    const char                *own = x->was != NULL ? x->was->record : "";
    size_t                     n = 0;
    x->e.freeze = "";
    if (!x->e.is_whole || row == NULL) return GZ_OK;
    PROPERTY_EACH(f, x->list, freezes, row) n += may_end(f, own);
    PROPERTY_EACH(f, x->list, freezes, row) {
        const char *answer = input_text(x, key_of_answer(f).text);
        if (!may_end(f, own)) continue;
        if (answer[0] == 0 && x->was != NULL && x->was->is_whole)
            answer = strstr(x->was->freeze, f->id) != NULL ? ENDS_YES : ENDS_NO;
        if (answer[0] == 0 && n == 1) answer = ENDS_YES;
        if (strcmp(answer, ENDS_YES) == 0) TRY(buf_add_all(&ids, ids.n > 0 ? " " : "", f->id));
        else if (strcmp(answer, ENDS_NO) != 0)
            return reject_name(
                x, GZ_MALFORMED,
                "请逐项选择该财产的查封、冻结是否随之解除：可在“财产”页签该财产的菜单中登记");
    }
    x->e.freeze = pool_copy_string(&x->pool, buf_bytes(&ids));
    return GZ_OK;
}

static enum gz_err check_transfer(struct naming *x, const json_t *entry)
{
    const bool is_in_kind = x->e.act == PROPERTY_MEASURE && x->e.measure_kind == MEASURE_IN_KIND;
    if ((x->e.act != PROPERTY_RULED && !is_in_kind) || x->e.thing[0] == 0 || x->e.is_stored)
        return GZ_OK;
    if (!property_fields_has_extent(entry))
        return reject_name(x, GZ_MALFORMED, "“" EXTENT_LABEL "”未选择：请对照裁定选择全部或部分");
    return name_ended_freezes(x);
}

/* --- joining ---------------------------------------------------------------------------------- */

/* A parting names the very two that were joined, which are now one row. */
static enum gz_err name_pair(struct naming *x, struct property_picks things)
{
    const struct property_pick other =
        property_picks_find(x->request->history, things, input_text(x, "same_as"));
    const bool is_parting = x->e.act == PROPERTY_PARTED;
    if (x->pick.thing == NULL || (is_parting && other.thing != x->pick.thing))
        return reject_name(x, GZ_CONFLICT, STALE_PICK);
    if (other.thing == NULL || (!is_parting && other.thing == x->pick.thing))
        return reject_name(x, GZ_MALFORMED, "“同一财产”须为本案的另一项财产：请刷新页面后选择");
    name_thing(x, x->pick.thing);
    x->e.thing = x->pick.id;
    x->e.other = other.id;
    return GZ_OK;
}

/* --- any entry -------------------------------------------------------------------------------- */

/* A corrected measure of an earlier release stays one, because stored payments may belong to it. */
static enum gz_err keep_identity(struct naming *x)
{
    const struct property_entry *was = x->was;
    const bool                   is_measure = x->e.act == PROPERTY_MEASURE;
    x->e.is_stored = was->is_stored && (is_measure || x->e.act == PROPERTY_LIFTED);
    x->e.measure = was->measure;
    x->e.other = was->other;
    if (is_measure && (x->pick.id != NULL || x->is_new || was->thing[0] == 0 || x->e.name[0] == 0))
        return name_thing_of_measure(x);
    if (x->e.name[0] == 0) x->e.name = was->name;
    if (x->e.act != PROPERTY_FREEZE && x->e.owner[0] == 0) x->e.owner = was->owner;
    x->e.thing = was->thing;
    x->e.freeze = is_measure ? "" : was->freeze;
    return GZ_OK;
}

static enum gz_err give_identifiers(struct naming *x, struct property_picks picks)
{
    const bool is_moved = x->pick.id != NULL || x->is_new;
    if (x->was != NULL && (!is_moved || x->e.act == PROPERTY_MEASURE)) return keep_identity(x);
    switch (x->e.act) {
    case PROPERTY_FREEZE: return name_term(x);
    case PROPERTY_RELEASED: return name_released_freeze(x);
    case PROPERTY_PROMOTED:
        if (x->pick.freeze == NULL || !x->pick.freeze->is_waiting)
            return reject_name(x, GZ_CONFLICT, "该查封、冻结不在轮候中：请刷新页面");
        name_freeze(x, x->pick.freeze);
        return GZ_OK;
    case PROPERTY_MEASURE: x->e.measure = new_id(x, "measure"); return name_thing_of_measure(x);
    case PROPERTY_UNSOLD:
    case PROPERTY_SOLD:
    case PROPERTY_RULED: return name_sale(x);
    case PROPERTY_LIFTED: return name_lifted_measure(x, picks);
    case PROPERTY_JOINED:
    case PROPERTY_PARTED: return name_pair(x, picks);
    default:
        name_thing(x, x->pick.thing);
        return is_moved ? GZ_OK : reject_name(x, GZ_CONFLICT, STALE_PICK);
    }
}

static bool says_the_same(const struct naming *x, const struct property_entry *known)
{
    const struct property_entry *e = &x->e;
    const bool                   has_same_days =
        days_since_1970_or_zero(known->on) == days_since_1970_or_zero(e->on) &&
        days_since_1970_or_zero(known->until) == days_since_1970_or_zero(e->until);
    if (known->is_revoked || known == x->was || known->act != e->act) return false;
    if (e->act <= PROPERTY_RELEASED)
        return has_same_days && strcmp(known->freeze, e->freeze) == 0 &&
               (x->was == NULL || strcmp(x->was->freeze, e->freeze) != 0);
    if (e->act == PROPERTY_VALUED || e->act >= PROPERTY_JOINED) return false;
    if (e->measure[0] != 0 && strcmp(known->measure, e->measure) == 0) return true;
    if (e->act == PROPERTY_LIFTED || (e->act == PROPERTY_RULED && x->pick.measure != NULL) ||
        (x->was != NULL && date_is_same(x->was->on, e->on) && strcmp(x->was->thing, e->thing) == 0))
        return false;
    const struct property *row = property_by_id(x->list, e->thing);
    const bool is_same_thing = e->thing[0] == 0
                                   ? known->thing[0] == 0
                                   : row != NULL && row == property_by_id(x->list, known->thing);
    return has_same_days && is_same_thing && known->fen == e->fen &&
           strcmp(known->party, e->party) == 0 &&
           (e->act != PROPERTY_MEASURE || known->measure_kind == e->measure_kind);
}

static enum gz_err check_entry(struct naming *x, const json_t *entry)
{
    const enum property_act act = x->e.act;
    if (date_is_before(x->request->today, x->e.on) &&
        (act == PROPERTY_PROMOTED || (act >= PROPERTY_UNSOLD && act <= PROPERTY_RULED)))
        return reject_name(x, GZ_MALFORMED, "所填日期晚于今日，只能登记已发生的事项");
    POOL_EACH(known, x->list->entries)
        if (says_the_same(x, known)) return reject_repetition(x, known);
    if (act == PROPERTY_PROMOTED || act == PROPERTY_RELEASED) TRY(check_freeze_has_begun(x));
    if (act == PROPERTY_FREEZE || act == PROPERTY_PROMOTED) TRY(check_term(x, entry));
    if (act == PROPERTY_RULED || act == PROPERTY_LIFTED) TRY(check_measure_has_begun(x));
    return check_transfer(x, entry);
}

static bool fits_act(struct property_pick pick, enum property_act act)
{
    if (pick.measure != NULL) return act >= PROPERTY_UNSOLD && act <= PROPERTY_LIFTED;
    if (pick.freeze != NULL) return act <= PROPERTY_RELEASED;
    return pick.thing != NULL && act != PROPERTY_PROMOTED && act != PROPERTY_RELEASED &&
           act != PROPERTY_LIFTED;
}

static enum gz_err read_pick(struct naming *x, const char *event, struct property_picks *out)
{
    const struct loan_history *h = x->request->history;
    const char                *text = input_text(x, "pick");
    const unsigned             kinds = property_naming_picks_of(event);
    *out = property_picks_list(h, kinds != 0 ? kinds : PICK_THINGS, x->request->today, &x->pool);
    x->is_new = strcmp(text, PICK_NEW) == 0 || strcmp(text, PICK_NEW_LABEL) == 0;
    if (text[0] == 0 || x->is_new) return GZ_OK;
    x->pick = property_picks_find(h, *out, text);
    return fits_act(x->pick, x->e.act) ? GZ_OK : reject_name(x, GZ_CONFLICT, STALE_PICK);
}

enum gz_err property_naming_complete(struct property_naming *request, json_t *entry)
{
    DEFER(naming_fini) struct naming x = {request, .list = case_property_list(request->history)};
    struct property_picks            picks;
    const char                      *event = property_fields_event(entry);
    if (!property_fields_decode(request->history, entry, &x.pool, &x.e)) return GZ_OK;
    x.token = input_text(&x, "token");
    x.e.loan = request->history->id;
    TRY(read_pick(&x, event, &picks));
    const bool has_measure = x.e.act == PROPERTY_MEASURE || x.e.act == PROPERTY_LIFTED;
    if (has_measure && x.pick.measure == NULL && !property_has_measure_kind(x.e.measure_kind))
        return x.e.measure_kind != CHOICE_NONE ? GZ_OK
                                               : reject_name(&x, GZ_MALFORMED, "“措施”未填写");
    POOL_EACH(known, x.list->entries)
        if (request->old != NULL && x.was == NULL &&
            strcmp(known->record, request->old->record) == 0)
            x.was = known;
    TRY(give_identifiers(&x, picks));
    TRY(check_entry(&x, entry));
    TRY(pool_check_for_failed_allocation(&x.pool));
    return property_fields_encode(request->history, &x.e, entry);
}
