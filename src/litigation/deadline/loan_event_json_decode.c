#include "litigation/deadline/loan_event_json_decode.h"

#include "base/text.h"
#include "litigation/deadline/deadline_calculation.h"

enum { NOT_GIVEN = -1 };
enum party_name_restriction { ANY_NAME_ALLOWED, DEFENDANT_NAME_ONLY };

/* A loan event that is partly decoded from JSON. Its dates, numbers, flags and choices are
 * validated, but the names of its parties, notes, suit and assets are not. */
struct partly_decoded_event {
    struct loan_event       checked;
    /* `choice` is the index of the selected value in the event's multiple-choice field, such as the
     * type of guarantee. `number` is a period's length in months or days. */
    int                     choice, number;
    const struct json_node *event, *note, *party, *suit, *asset, *code, *time;
    const struct json_node *parties, *agreed, *notes, *assets;
};

static const char *const modes[] = {"joint", "general", NULL};
static const char *const procedures[] = {"ordinary", "simple", "small", NULL};
static const char *const hows[] = {"paid", "none", "withdrawn", NULL};
static const char *const frozen[] = {"deposit", "movable", "other", NULL};

static bool is_valid_period_length(int64_t n)
{
    return n >= 0 && n <= EVENT_NUMBER_LIMIT;
}

#define AT(field)              .at = offsetof(struct partly_decoded_event, field)
#define CHOICE(texts, allowed) FORM_CHOICE, AT(choice), .choices = (texts), .hint = (allowed)
#define LENGTH                                                                                     \
    FORM_NUMBER, AT(number), .fits = is_valid_period_length, .hint = "请写 0 至 1200 的整数"
static const struct json_field_schema members[EVENT_MEMBERS] = {
    [MEMBER_EVENT] = {"event", FORM_NODE, AT(event)},
    [MEMBER_ON] = {"on", FORM_DATE, AT(checked.on)},
    [MEMBER_UNTIL] = {"until", FORM_DATE, AT(checked.until)},
    [MEMBER_NOTE] = {"note", FORM_NODE, AT(note)},
    [MEMBER_PARTY] = {"party", FORM_NODE, AT(party)},
    [MEMBER_SUIT] = {"suit", FORM_NODE, AT(suit)},
    [MEMBER_THING] = {"thing", FORM_NODE, AT(asset)},
    [MEMBER_CODE] = {"code", FORM_NODE, AT(code)},
    [MEMBER_TIME] = {"time", FORM_NODE, AT(time)},
    [MEMBER_PARTIES] = {"parties", FORM_NODE, AT(parties)},
    [MEMBER_AGREED] = {"agreed", FORM_NODE, AT(agreed)},
    [MEMBER_NOTES] = {"notes", FORM_NODE, AT(notes)},
    [MEMBER_THINGS] = {"things", FORM_NODE, AT(assets)},
    [MEMBER_MODE] = {"mode", CHOICE(modes, "请写 joint 或 general")},
    [MEMBER_WAY] = {"way", CHOICE(procedures, "请写 ordinary、simple 或 small")},
    [MEMBER_HOW] = {"how", CHOICE(hows, "请写 paid、none 或 withdrawn")},
    [MEMBER_KIND] = {"kind", CHOICE(frozen, "请写 deposit、movable 或 other")},
    [MEMBER_MONTHS] = {"months", LENGTH},
    [MEMBER_DAYS] = {"days", LENGTH},
    [MEMBER_SURE] = {"sure", FORM_TRUTH, AT(checked.is_delivered)},
    [MEMBER_EACH] = {"each", FORM_TRUTH, AT(checked.is_per_instalment)},
    [MEMBER_MAX] = {"max", FORM_TRUTH, AT(checked.has_max_amount)},
};

/* --- reading and validating the text fields of a loan event ----------------------------------- */

static bool is_hh_mm_time(struct bytes text)
{
    if (text.n != sizeof "09:00" - 1) return false;
    for (size_t i = 0; i < text.n; i++)
        if (i == 2 ? text.p[i] != ':' : text.p[i] < '0' || text.p[i] > '9') return false;
    return memcmp(text.p, "24", 2) < 0 && text.p[3] < '6';
}

static enum gz_err read_party_note_suit_or_asset_name(struct json_input_errors   *refusals,
                                                      const struct json_node     *node,
                                                      const struct json_location *at,
                                                      enum party_name_restriction allowed,
                                                      struct bytes               *out)
{
    size_t runes = 0;
    if (node->kind != JSON_STRING)
        return json_input_errors_add(refusals, at, REFUSAL_TYPE, "请写成带引号的文字");
    for (size_t i = 0; i < node->text.n; runes++) (void)text_next_rune(node->text, &i);
    if (runes == 0 || runes > DEADLINE_NAME_MAX)
        return json_input_errors_add(refusals, at, REFUSAL_LENGTH, "请写 1 至 64 个字符");
    if (allowed == DEFENDANT_NAME_ONLY && bytes_equal_c_string(node->text, EVENT_BANK))
        return json_input_errors_add(refusals, at, REFUSAL_ENUM,
                                     "这里不能是银行：请写借款人或保证人");
    *out = node->text;
    return GZ_OK;
}

static enum gz_err read_optional_name_field(struct json_input_errors   *refusals,
                                            const struct json_node     *node,
                                            const struct json_location *event,
                                            enum party_name_restriction allowed, struct bytes *out)
{
    if (node == NULL) return GZ_OK;
    return read_party_note_suit_or_asset_name(
        refusals, node, &(struct json_location){.parent = event, .name = node->key}, allowed, out);
}

static enum gz_err read_party_note_or_asset_name_list(struct json_input_errors   *refusals,
                                                      const struct json_node     *node,
                                                      const struct json_location *event,
                                                      enum party_name_restriction allowed,
                                                      struct identifier_list     *out)
{
    if (node == NULL) return GZ_OK;
    const struct json_location at = {.parent = event, .name = node->key};
    if (node->kind != JSON_ARRAY)
        return json_input_errors_add(refusals, &at, REFUSAL_TYPE, "请写成数组");
    if (node->count > DEADLINE_NAMES_MAX)
        return json_input_errors_add(refusals, &at, REFUSAL_LENGTH, "最多写 100 个");
    out->all = arena_array(refusals->arena, node->count, sizeof *out->all);
    if (out->all == NULL) return GZ_MEMORY;
    for (const struct json_node *n = node->first; n != NULL; n = n->next, out->n++)
        TRY(read_party_note_suit_or_asset_name(
            refusals, n, &(struct json_location){.parent = &at, .index = out->n}, allowed,
            &out->all[out->n]));
    return GZ_OK;
}

static enum gz_err read_event_text_fields(struct json_input_errors          *r,
                                          const struct partly_decoded_event *w,
                                          const struct json_location *at, struct loan_event *e)
{
    const enum party_name_restriction party =
        event_shapes[e->kind].party_may_be_bank ? ANY_NAME_ALLOWED : DEFENDANT_NAME_ONLY;
    TRY(read_optional_name_field(r, w->party, at, party, &e->party));
    TRY(read_optional_name_field(r, w->note, at, ANY_NAME_ALLOWED, &e->note));
    TRY(read_optional_name_field(r, w->suit, at, ANY_NAME_ALLOWED, &e->suit));
    TRY(read_optional_name_field(r, w->asset, at, ANY_NAME_ALLOWED, &e->asset));
    TRY(read_optional_name_field(r, w->code, at, ANY_NAME_ALLOWED, &e->code));
    TRY(read_party_note_or_asset_name_list(r, w->parties, at, DEFENDANT_NAME_ONLY, &e->parties));
    TRY(read_party_note_or_asset_name_list(r, w->agreed, at, DEFENDANT_NAME_ONLY, &e->parties));
    TRY(read_party_note_or_asset_name_list(r, w->notes, at, ANY_NAME_ALLOWED, &e->notes));
    TRY(read_party_note_or_asset_name_list(r, w->assets, at, ANY_NAME_ALLOWED, &e->assets));
    if (w->time == NULL) return GZ_OK;
    const struct json_location hour = {.parent = at, .name = w->time->key};
    if (w->time->kind != JSON_STRING)
        return json_input_errors_add(r, &hour, REFUSAL_TYPE, "请写成带引号的文字");
    e->time = w->time->text;
    return is_hh_mm_time(e->time) ? GZ_OK : json_input_errors_add(r, &hour, REFUSAL_TIME, NULL);
}

/* --- decoding a whole event ------------------------------------------------------------------- */

static enum loan_event_multiple_choice_value first_choice_value_for_event_kind(
    enum loan_event_kind kind)
{
    return kind == EVENT_GUARANTEE   ? GUARANTEE_MODE_JOINT
           : kind == EVENT_ACCEPTED  ? PROCEDURE_TYPE_ORDINARY
           : kind == EVENT_PRESERVED ? FROZEN_DEPOSIT
                                     : ENFORCEMENT_END_PAID;
}

static enum gz_err reject_invalid_event_kind(const struct json_node     *kind,
                                             const struct json_location *event,
                                             struct json_input_errors   *refusals)
{
    const struct json_location at = {.parent = event, .name = BYTES_LIT("event")};
    if (kind != NULL && kind->repeated)
        return json_input_errors_add(refusals, &at, REFUSAL_DUPLICATE_MEMBER, NULL);
    if (kind == NULL || kind->kind == JSON_NULL)
        return json_input_errors_add(refusals, &at, REFUSAL_REQUIRED, NULL);
    if (kind->kind != JSON_STRING)
        return json_input_errors_add(refusals, &at, REFUSAL_TYPE, "请写成带引号的文字");
    return json_input_errors_add(refusals, &at, REFUSAL_ENUM,
                                 "没有这种事件：全部事件见 docs/dev/deadlines.md");
}

enum gz_err deadline_event_decode(const struct json_node *node, const struct json_location *at,
                                  struct json_input_errors *refusals, struct loan_event *out)
{
    const struct partly_decoded_event absent = {.choice = NOT_GIVEN, .number = NOT_GIVEN};
    struct partly_decoded_event       w = absent;
    struct json_field_schema          own[EVENT_MEMBERS];
    struct json_struct_schema form = {.members = own, .size = sizeof absent, .defaults = &absent};
    if (node->kind != JSON_OBJECT)
        return json_input_errors_add(refusals, at, REFUSAL_TYPE, "请写成对象，即花括号里的各项");
    const struct json_node *name = json_tree_get(node, BYTES_LIT("event"));
    const bool              is_text = name != NULL && !name->repeated && name->kind == JSON_STRING;
    const enum loan_event_kind kind =
        is_text ? loan_event_kind_from_name(name->text) : EVENT_UNKNOWN;
    if (kind >= EVENT_KINDS) return reject_invalid_event_kind(name, at, refusals);
    const unsigned required =
        event_shapes[kind].required_field_mask | 1U << MEMBER_EVENT | 1U << MEMBER_ON;
    for (unsigned m = 0; m < EVENT_MEMBERS; m++) {
        if (((required | event_shapes[kind].optional_field_mask) >> m & 1) == 0) continue;
        own[form.members_n] = members[m];
        own[form.members_n++].required = (required >> m & 1) != 0;
    }
    TRY(json_schema_read_struct(&form, node, at, refusals, &w));
    *out = w.checked;
    out->kind = kind;
    out->has_number = w.number != NOT_GIVEN;
    if (out->has_number) out->number = w.number;
    if (w.choice != NOT_GIVEN)
        out->choice = first_choice_value_for_event_kind(kind) + (unsigned)w.choice;
    return read_event_text_fields(refusals, &w, at, out);
}
