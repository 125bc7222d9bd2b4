#include "app/litigation/filing/party_stage.h"

#include <string.h>

#include "litigation/deadline/deadline_code.h"
#include "litigation/loan/loan_field.h"
#include "host/json_member.h"

const char *party_stage_name(enum party_stage s)
{
    static const char *const names[] = {
#define PARTY_STAGE_NAME(constant, name) name,
        PARTY_STAGES(PARTY_STAGE_NAME)
#undef PARTY_STAGE_NAME
    };
    return names[s];
}

/* --- entries ---------------------------------------------------------------------------------- */

/* The bit of whom it names; 0: nobody. */
static uint64_t entry_party(const json_t *entry)
{
    const json_int_t place = json_integer_value(json_object_get(entry, "party"));
    return place < 1 || place > PARTY_PLACE_MAX ? 0 : (uint64_t)1 << place;
}

bool docket_entry_names(const json_t *entry, uint64_t places)
{
    return (entry_party(entry) & places) != 0;
}

static bool is_day_before(struct date a, struct date b)
{
    return date_to_days(a) < date_to_days(b);
}

bool docket_has_service(const json_t *status)
{
    const json_t *entry;
    size_t        i;
    json_array_foreach(json_object_get(status, "docket"), i, entry)
        if (json_member_is(entry, "code", "served")) return true;
    return false;
}

/* Older entries have no result, and say in their text alone that the parties have settled. */
static bool is_mediation(const json_t *entry)
{
    return json_member_is(entry, "code", "decision") &&
           (json_member_is(entry, "result", "mediation") ||
            (json_member_is(entry, "result", "") &&
             strstr(json_member_str(entry, "text"), "调解") != NULL));
}

/* A ruling, as on a preservation, decides nothing of the claim. */
static bool is_judgment(const json_t *entry)
{
    return json_member_is(entry, "code", "decision") &&
           !json_member_is(entry, "result", "ruling") && !is_mediation(entry);
}

bool docket_entry_decides(const json_t *entry)
{
    return is_judgment(entry) || is_mediation(entry) ||
           json_member_is(entry, "code", "appeal_decision");
}

bool docket_hearing_replaces(const json_t *later, const json_t *earlier)
{
    struct date told, planned;
    return loan_day(json_member_bytes(later, "at"), &told) == GZ_OK &&
           loan_day(json_member_bytes(earlier, "when"), &planned) == GZ_OK &&
           !is_day_before(planned, told);
}

const json_t *docket_hearing(const json_t *status)
{
    const json_t *entry, *hearing = NULL;
    size_t        i;
    json_array_foreach(json_object_get(status, "docket"), i, entry) {
        if (json_member_is(entry, "code", "hearing")) hearing = entry;
        if (docket_entry_decides(entry)) hearing = NULL;
    }
    return json_member_is(status, "state", "withdrawn") ||
                   json_member_is(status, "state", "deemed_withdrawn")
               ? NULL
               : hearing;
}

/* --- his service ------------------------------------------------------------------------------ */

struct service_days {
    size_t      n;
    struct date first, last;
};

static void add_service_day(struct service_days *s, struct date day)
{
    if (s->n == 0 || is_day_before(day, s->first)) s->first = day;
    if (s->n == 0 || is_day_before(s->last, day)) s->last = day;
    s->n++;
}

static enum gz_err read_service(const json_t *status, struct party_places places, struct date today,
                                struct party_standing *out)
{
    struct service_days own = {0}, nameless = {0}, of_place[PARTY_PLACE_MAX + 1] = {0};
    uint64_t            named = 0;
    const json_t       *entry;
    size_t              i;
    json_array_foreach(json_object_get(status, "docket"), i, entry) {
        struct date day;
        if (!json_member_is(entry, "code", "served")) continue;
        TRY(docket_day(entry, &day));
        named |= entry_party(entry);
        if ((entry_party(entry) & places.his) != 0)
            add_service_day(&of_place[__builtin_ctzll(entry_party(entry))], day);
        if (json_object_get(entry, "party") == NULL) add_service_day(&nameless, day);
    }
    /* Who was served again counts from then on; of his two places the earlier one counts. */
    for (i = 0; i < COUNT_OF(of_place); i++)
        if (of_place[i].n > 0) add_service_day(&own, of_place[i].last);
    const size_t all = nameless.n + (size_t)__builtin_popcountll(named);
    if (own.n == 0 && (nameless.n == 0 || all < places.defendants)) return GZ_MISSING;
    const struct date latest = own.n > 0 ? own.first : nameless.last;
    out->served_on = own.n > 0 ? own.first : nameless.first;
    out->answer_by = deadline_day_after(LAST_DAY_ANSWER, out->served_on);
    out->has_one_day = !is_day_before(out->served_on, latest);
    out->may_answer = !is_day_before(deadline_day_after(LAST_DAY_ANSWER, latest).date, today);
    return GZ_OK;
}

/* --- what came of it -------------------------------------------------------------------------- */

/* While the docket is gone through. */
struct party_walk {
    struct party_standing at;
    uint64_t              his, answered, dropped;
    uint64_t              handed;   /* the first of his places that has the judgment */
    bool                  is_small; /* LAW 民事诉讼法#165: a small claim has one instance */
    bool                  has_appealed;
};

/* Nothing is weightier for him than an enforcement that goes on. */
static void walk_to(struct party_walk *w, enum party_stage stage, const json_t *entry)
{
    if (w->at.stage == PARTY_ENFORCED && stage != PARTY_ENFORCEMENT_ENDED) return;
    const bool is_moved = stage == PARTY_HEARING && w->at.stage == PARTY_HEARING &&
                          docket_hearing_replaces(entry, w->at.entry);
    w->at.moved = is_moved ? w->at.entry : NULL;
    w->at.stage = stage;
    w->at.entry = entry;
    w->at.is_decided |= stage != PARTY_HEARING;
}

static void walk_judgment(struct party_walk *w, const json_t *entry)
{
    const bool is_first_instance = is_judgment(entry);
    if (!is_first_instance && !json_member_is(entry, "code", "appeal_decision")) return;
    w->at.judgment = entry;
    w->at.appeal_by = (struct date){0};
    w->has_appealed = !is_first_instance;
    walk_to(w, is_first_instance ? PARTY_JUDGED : PARTY_APPEAL_DECIDED, entry);
}

/* A judgment comes into force only once all have it. */
static void walk_decision_service(struct party_walk *w, const json_t *entry)
{
    const bool is_final = json_member_is(w->at.judgment, "code", "appeal_decision");
    const bool has_come = json_member_is(entry, "code", "final_served") ||
                          (!is_final && (json_member_is(entry, "code", "decision_served") ||
                                         json_member_is(entry, "code", "appeal")));
    if (docket_entry_decides(entry)) w->at.has_decision = false;
    if (has_come && docket_entry_names(entry, w->his) &&
        (w->at.judgment != NULL || w->at.stage == PARTY_MEDIATED))
        w->at.has_decision = true;
    if (w->at.stage == PARTY_ENFORCED ||
        (json_member_is(entry, "code", "effective") && w->at.stage != PARTY_DISMISSED))
        w->at.has_decision = true;
}

static enum gz_err walk_his_entry(struct party_walk *w, const json_t *entry)
{
    struct date day;
    if (json_member_is(entry, "code", "appeal")) w->has_appealed = true;
    if (json_member_is(entry, "code", "defence")) w->answered |= entry_party(entry);
    if (json_member_is(entry, "code", "dropped")) w->dropped |= entry_party(entry);
    if (json_member_is(entry, "code", "dropped") && w->dropped == w->his)
        walk_to(w, PARTY_DROPPED, entry);
    if (!json_member_is(entry, "code", "decision_served")) return GZ_OK;
    if (w->at.judgment == NULL || (w->at.appeal_by.year != 0 && w->handed != entry_party(entry)))
        return GZ_OK;
    w->handed = entry_party(entry);
    TRY(docket_day(entry, &day));
    w->at.appeal_by = deadline_day_after(LAST_DAY_APPEAL, day).date;
    return GZ_OK;
}

/* Who was dropped may be joined again, in his old place. */
static void walk_joining(struct party_walk *w, const json_t *entry)
{
    if (!json_member_is(entry, "code", "joined") || !docket_entry_names(entry, w->his)) return;
    w->dropped &= ~entry_party(entry);
    if (w->at.stage != PARTY_DROPPED) return;
    w->at.stage = PARTY_SERVED;
    w->at.entry = NULL;
    w->at.is_decided = false;
}

static enum gz_err walk_entry(struct party_walk *w, const json_t *entry)
{
    static const struct {
        const char      *code;
        enum party_stage stage;
    } moves[] = {{"hearing", PARTY_HEARING},
                 {"appeal", PARTY_APPEALED},
                 {"enforcement", PARTY_ENFORCED},
                 {"enforcement_ended", PARTY_ENFORCEMENT_ENDED},
                 {"dismissed", PARTY_DISMISSED}};
    walk_joining(w, entry);
    if (w->at.stage == PARTY_DROPPED) return GZ_OK;
    /* The bank's application is no enforcement yet, and must not warn him of one. */
    if (json_member_is(entry, "code", "enforcement") && json_member_is(entry, "by", "filer"))
        return GZ_OK;
    for (size_t i = 0; i < COUNT_OF(moves); i++)
        if (json_member_is(entry, "code", moves[i].code)) walk_to(w, moves[i].stage, entry);
    if (json_member_is(entry, "code", "accepted"))
        w->is_small = json_member_is(entry, "result", "small");
    if (is_mediation(entry)) walk_to(w, PARTY_MEDIATED, entry);
    /* What was agreed holds from its signature on, and a dismissal asks nothing of him. */
    if (json_member_is(entry, "code", "effective") && w->at.stage < PARTY_MEDIATED)
        walk_to(w, PARTY_IN_FORCE, entry);
    walk_judgment(w, entry);
    walk_decision_service(w, entry);
    return docket_entry_names(entry, w->his) ? walk_his_entry(w, entry) : GZ_OK;
}

/* His own days for an appeal run on where another has appealed. */
static enum party_stage stage_of_judgment(const struct party_walk *w, struct date today)
{
    const struct party_standing *at = &w->at;
    if (w->is_small) return at->stage == PARTY_JUDGED ? PARTY_PAST_APPEAL : at->stage;
    if (at->appeal_by.year == 0 || w->has_appealed) return at->stage;
    if (!is_day_before(at->appeal_by, today)) return PARTY_MAY_APPEAL;
    return at->stage == PARTY_JUDGED ? PARTY_PAST_APPEAL : at->stage;
}

/* A case system calls a suit concluded while an appeal or an enforcement is still to come. */
static enum party_stage stage_today(const struct party_walk *w, const json_t *status,
                                    struct date today)
{
    const enum party_stage stage = w->at.stage;
    struct date            day;
    if (json_member_is(status, "state", "withdrawn")) return PARTY_WITHDRAWN;
    if (json_member_is(status, "state", "deemed_withdrawn")) return PARTY_DEEMED_WITHDRAWN;
    if (!w->at.is_decided && json_member_is(status, "state", "concluded")) return PARTY_CONCLUDED;
    if (stage == PARTY_JUDGED || stage == PARTY_APPEALED) return stage_of_judgment(w, today);
    if (stage == PARTY_SERVED) return w->at.may_answer ? PARTY_SERVED : PARTY_WAITING;
    const bool is_past = stage == PARTY_HEARING &&
                         loan_day(bytes_str(json_member_str(w->at.entry, "when")), &day) == GZ_OK &&
                         is_day_before(day, today);
    return is_past ? PARTY_HEARD : stage;
}

/* Older platforms have no entry for a withdrawal, and enter nothing after it. */
static const json_t *entry_of_withdrawal(const json_t *status)
{
    const json_t *docket = json_object_get(status, "docket");
    for (size_t i = json_array_size(docket); i-- > 0;)
        if (json_member_is(json_array_get(docket, i), "code", json_member_str(status, "state")))
            return json_array_get(docket, i);
    return json_array_get(docket, json_array_size(docket) - 1);
}

enum gz_err party_standing_read(const json_t *status, struct party_places places, struct date today,
                                struct party_standing *out)
{
    struct party_walk w = {.at = {.stage = PARTY_SERVED}, .his = places.his};
    const json_t     *entry;
    size_t            i;
    TRY(read_service(status, places, today, &w.at));
    json_array_foreach(json_object_get(status, "docket"), i, entry) TRY(walk_entry(&w, entry));
    *out = w.at;
    out->stage = stage_today(&w, status, today);
    out->may_answer &= w.answered == 0 || w.answered != w.his;
    out->may_answer &= !w.at.is_decided && out->stage <= PARTY_HEARING;
    if (out->stage == PARTY_WITHDRAWN || out->stage == PARTY_DEEMED_WITHDRAWN)
        out->entry = entry_of_withdrawal(status);
    if (out->stage != PARTY_MAY_APPEAL) out->appeal_by = (struct date){0};
    return GZ_OK;
}
