#include "api/litigation/suit/suit_facts_correction_page.h"

#include <string.h>

#include "api/litigation/suit/suit_correction_buttons.h"
#include "api/page_form_upload.h"
#include "app/check_upload_can_be_opened.h"
#include "app/litigation/collected/fill_suit_from_robot_data.h"
#include "app/litigation/correction/correct_suit.h"
#include "app/litigation/correction/correction_history.h"
#include "app/litigation/draft/suit_fact_provenance.h"
#include "app/litigation/suit/compose_suit.h"
#include "app/litigation/suit/ledger_securities.h"
#include "app/litigation/suit/records_cited_by_exhibit.h"
#include "app/litigation/suit/apply_record_corrections.h"
#include "app/litigation/suit/suit_manual_edits.h"
#include "app/litigation/suit/suit_evidence_list.h"
#include "app/loan/loan_paper.h"
#include "base/beijing.h"
#include "base/refusal.h"
#include "base/words.h"
#include "host/json_path.h"
#include "host/json_ref.h"
#include "host/json_type_conversions.h"
#include "litigation/suit_draft_state.h"

struct fact_correction_page_state {
    struct next_draft_preview draft;
    json_t                   *correction_history, *fact_sources;
    const json_t             *drafted_evidence; /* The evidence of the last draft, or NULL. */
    const json_t             *settings;
    json_t                   *defendants, *named_evidence; /* of the next draft; borrowed */
    bool                      may_correct;
};

static void fact_correction_page_fini(struct fact_correction_page_state *p)
{
    next_draft_preview_fini(&p->draft);
    json_decref(p->correction_history);
    json_decref(p->fact_sources);
}

/* A titled group of a suit's facts on the correction page. `json` owns the arrays `entries` and
 * `actions`. `actions` is NULL if the user may not make corrections. */
struct suit_facts_section {
    json_t *json, *entries, *actions;
};
struct fact_row_on_correction_page {
    json_t *json, *value, *actions;
};

/* Adds an empty array of actions ("acts") to a row. Returns the array if the user may make
 * corrections, and otherwise NULL. */
static json_t *add_empty_actions_array(const struct fact_correction_page_state *p, json_t *row)
{
    json_t *actions = json_array();
    return json_object_set_new(row, "acts", actions) == 0 && p->may_correct ? actions : NULL;
}

static struct suit_facts_section suit_facts_section_new(const struct fact_correction_page_state *p,
                                                        const char *title)
{
    json_t *entries = json_array();
    json_t *shown = json_pack("{s:s, s:o}", "title", title, "entries", entries);
    return (struct suit_facts_section){shown, shown == NULL ? NULL : entries,
                                       add_empty_actions_array(p, shown)};
}

/* Appends a labelled value to a group of facts on the page. Takes ownership of `value`. */
static struct fact_row_on_correction_page add_row_to_facts_section(
    const struct fact_correction_page_state *p, struct suit_facts_section sheet, const char *label,
    json_t *value)
{
    json_t *shown = json_pack("{s:s, s:o}", "label", label, "value", value);
    if (json_array_append_new(sheet.entries, shown) != 0)
        return (struct fact_row_on_correction_page){0};
    return (struct fact_row_on_correction_page){shown, value, add_empty_actions_array(p, shown)};
}

/* Returns NULL unless this row of the correction history is about the field, and "" for a field of
 * the suit itself. */
static const char *party_corrected_in(const json_t *row, const char *field_name)
{
    return json_member_is(row, "member", field_name) ? json_member_str(row, "party") : NULL;
}

/* Returns the latest row of the correction history about this field of the defendant, or of the
 * suit if `defendant` is NULL. */
static json_t *find_latest_correction_of_field(const struct fact_correction_page_state *p,
                                               const json_t *defendant, const char *field_name)
{
    json_t *found = NULL;
    JSON_EACH(row, p->correction_history) {
        const char *key = party_corrected_in(row, field_name);
        if (key != NULL &&
            (defendant == NULL ? key[0] == 0
                               : next_draft_find_defendant(&p->draft, key) == defendant))
            found = row;
    }
    return found;
}

/* Returns the row of the correction history about the item of evidence that `evidence_ref`
 * identifies, or NULL. */
static json_t *find_correction_of_evidence(const struct fact_correction_page_state *p,
                                           const json_t                            *evidence_ref)
{
    JSON_EACH(row, p->correction_history)
        if (json_equal(json_object_get(row, "slot"), evidence_ref)) return row;
    return NULL;
}

static json_t *find_correction_that_added_item(const struct fact_correction_page_state *p,
                                               const json_t                            *item)
{
    return find_correction_of_evidence(
        p, json_object_get(suit_manual_edit_that_added_item(p->draft.corrections, item), "slot"));
}

static bool is_shown_value_from_correction(struct fact_row_on_correction_page entry,
                                           const json_t                      *correction)
{
    return bytes_starts(json_member_bytes(correction, "after"), json_string_bytes(entry.value));
}

/* Notes the source to display beside a value on the page: the staff's `correction` if it produced
 * the value, else the loan record `source`, else the litigation settings. */
static void set_source_of_displayed_fact(struct fact_row_on_correction_page entry,
                                         json_t *correction, const json_t *source)
{
    const char *system = json_member_str(source, "system");
    if (json_string_length(entry.value) == 0) return;
    if (is_shown_value_from_correction(entry, correction))
        json_object_set(entry.json, "changed", correction);
    else if (source == NULL) json_object_set_new(entry.json, "source", json_string("诉讼设置"));
    else
        json_object_set_new(entry.json, "source",
                            json_sprintf("%s记录%s%s", json_member_str(source, "record"),
                                         system[0] != 0 ? "，" : "", system));
}

/* Returns the loan record from which a defendant's field comes. Returns NULL if `value` differs
 * from that record's value, because staff have overridden it. */
static const json_t *defendant_field_source(const struct fact_correction_page_state *p,
                                            size_t defendant_index, const char *member,
                                            const json_t *value)
{
    DEFER(json_unref) json_t *pointer = json_sprintf("/defendants/%zu/%s", defendant_index, member);
    const json_t             *source = json_object_get(p->fact_sources, json_string_value(pointer));
    return value == NULL || json_equal(json_object_get(source, "value"), value) ? source : NULL;
}

/* Names the imported ledger as the source of an uncorrected value, if it has `text`. */
static void set_ledger_as_source(const struct fact_correction_page_state *p,
                                 struct fact_row_on_correction_page entry, const json_t *correction,
                                 const char *text)
{
    const struct loan_facts *f = &p->draft.facts;
    if (json_string_length(entry.value) == 0 || is_shown_value_from_correction(entry, correction))
        return;
    for (size_t i = 0; i < f->rows.records_n; i++) {
        if (!record_is_current_and_of_kind(f, &f->rows.records[i], LEDGER_KIND)) continue;
        for (const char *const *list = WORDS("parties", LEDGER_SECURITIES); *list != NULL; list++) {
            const struct bytes all = loan_field_value(f, &f->rows.records[i], *list);
            if (all.n > 0 && memmem(all.p, all.n, text, strlen(text)) != NULL)
                json_object_set_new(entry.json, "source", json_string("台账导入"));
        }
    }
}

static void add_party_fact_to_section(const struct fact_correction_page_state      *p,
                                      size_t                                        defendant_index,
                                      const struct correctable_party_or_suit_field *fact,
                                      struct suit_facts_section                     sheet)
{
    const json_t *d = json_array_get(p->defendants, defendant_index);
    const char   *value = json_string_value(json_path_get(d, fact->suit_field));
    /* Hide the identity number of a firm's legal representative if it is empty, because no document
     * needs it. Show it if it is set, because an invalid number blocks the documents until it is
     * corrected. */
    if (value == NULL && strcmp(fact->suit_field, "head/id_number") == 0) return;
    const struct fact_row_on_correction_page entry =
        add_row_to_facts_section(p, sheet, fact->label, json_string(value == NULL ? "" : value));
    json_t       *correction = find_latest_correction_of_field(p, d, fact->suit_field);
    /* A defendant whom staff added by hand has no loan record. For such a defendant, the page shows
     * a value's source only if the value comes from a staff correction. */
    const bool    is_added = next_draft_party_record(&p->draft, d) == NULL &&
                             find_latest_correction_of_field(p, d, "joins") != NULL;
    const json_t *source =
        defendant_field_source(p, defendant_index, fact->suit_field, entry.value);
    if (!is_added || is_shown_value_from_correction(entry, correction))
        set_source_of_displayed_fact(entry, correction, source);
    if (!is_added && source == NULL && value != NULL)
        set_ledger_as_source(p, entry, correction, value);
    correction_add_button_for_suit_fact(&p->draft, d, fact, entry.actions);
}

static void add_guarantee_to_facts_section(const struct fact_correction_page_state *p,
                                           size_t defendant_index, struct suit_facts_section sheet)
{
    const json_t *d = json_array_get(p->defendants, defendant_index);
    const json_t *guarantee = json_object_get(d, "guarantee");
    if (guarantee == NULL && strcmp(json_member_str(d, "role"), "guarantor") != 0) return;
    const struct fact_row_on_correction_page entry = add_row_to_facts_section(
        p, sheet, "保证合同", correction_form_display_text("guarantee", guarantee));
    const struct voucher_record *r = next_draft_party_record(&p->draft, d);
    const json_t *source = defendant_field_source(p, defendant_index, "guarantee/mode", NULL);
    if (source == NULL && loan_field_value(&p->draft.facts, r, "guarantee.mode").n > 0)
        source = defendant_field_source(p, defendant_index, "name", NULL);
    json_t *correction = find_latest_correction_of_field(p, d, "guarantee");
    set_source_of_displayed_fact(entry, correction, source);
    if (source == NULL && r == NULL) set_ledger_as_source(p, entry, correction, defendant_name(d));
    correction_add_defendant_form_button(&p->draft, d, "guarantee",
                                         guarantee != NULL ? "更正" : "填写", entry.actions);
}

static json_t *describe_defendant(const json_t *defendant, const char *kind)
{
    const char *role = json_member_str(defendant, "role");
    const char *of = json_member_str(json_object_get(defendant, "stands_for"), "name");
    return json_sprintf("%s，%s%s%s%s",
                        strcmp(role, "borrower") == 0    ? "借款人"
                        : strcmp(role, "guarantor") == 0 ? "保证人"
                                                         : "担保物所有人",
                        strcmp(kind, "person") == 0 ? "自然人"
                        : strcmp(kind, "firm") == 0 ? "企业"
                                                    : "个体工商户",
                        of[0] != 0 ? "，承担" : "", of, of[0] != 0 ? "的债务" : "");
}

static json_t *defendant_section_json(const struct fact_correction_page_state *p,
                                      size_t                                   defendant_index)
{
    const json_t                   *all = p->defendants, *d = json_array_get(all, defendant_index);
    DEFER(json_unref) json_t       *label = defendant_unique_display_name(all, d);
    const bool                      is_heir = json_object_get(d, "stands_for") != NULL;
    const struct suit_facts_section sheet = suit_facts_section_new(p, json_string_value(label));
    const char                     *kind = json_member_str(d, "kind");
    json_object_set_new(sheet.json, "says", describe_defendant(d, kind));
    (void)json_object_set(sheet.json, "changed", find_latest_correction_of_field(p, d, "joins"));
    for (const struct correctable_party_or_suit_field *f = party_facts;
         f < party_facts + party_facts_n; f++)
        if (kind[0] != 0 && party_fact_applies_to_party_kind(f, kind))
            add_party_fact_to_section(p, defendant_index, f, sheet);
    add_guarantee_to_facts_section(p, defendant_index, sheet);
    correction_add_defendant_form_button(&p->draft, d, "unsued", NULL, sheet.actions);
    correction_add_defendant_form_button(&p->draft, d, "successor",
                                         is_heir ? "添加债务承担人" : NULL, sheet.actions);
    return sheet.json;
}

static json_t *other_defendants_section_json(const struct fact_correction_page_state *p)
{
    const struct suit_facts_section sheet = suit_facts_section_new(p, "其他被告");
    JSON_EACH(row, p->correction_history) {
        const char *key = party_corrected_in(row, "sued");
        if (key == NULL || next_draft_find_defendant(&p->draft, key) != NULL) continue;
        const struct fact_row_on_correction_page entry = add_row_to_facts_section(
            p, sheet, json_member_str(row, "name"), json_string("不列为被告"));
        set_source_of_displayed_fact(entry, row, NULL);
        correction_add_form_button(
            &p->draft,
            (struct correction_form_button){.form_name = "sued",
                                            .fixed_fields = json_pack("{s:s}", "party", key)},
            entry.actions);
    }
    correction_add_form_button(&p->draft, (struct correction_form_button){.form_name = "defendant"},
                               sheet.actions);
    return sheet.json;
}

static void add_button_to_correct_list_item(const struct fact_correction_page_state *p,
                                            const char *form, const char *name, json_t *item,
                                            struct fact_row_on_correction_page entry)
{
    const json_t *known = name != NULL ? item : NULL;
    correction_add_form_button(
        &p->draft,
        (struct correction_form_button){form, name, json_pack("{s:O}", "item", item), known, NULL},
        entry.actions);
}

static enum gz_err add_unclaimed_securities(const struct fact_correction_page_state *p,
                                            struct suit_facts_section                sheet)
{
    DEFER(loan_obligations_fini) struct loan_obligations o = {0};
    TRY(suit_compose_obligations(&p->draft.facts, p->settings, p->draft.collected,
                                 (struct suit_staff_input){.edits = p->draft.corrections}, &o));
    POOL_EACH(s, o.securities) {
        if (s->state != SECURITY_LEFT_OUT && s->state != SECURITY_UNDESCRIBED) continue;
        const char *state = s->state == SECURITY_LEFT_OUT ? "本案不主张，起诉状写明保留权利"
                                                          : "记录载明有该担保，内容尚未填写";
        (void)add_row_to_facts_section(p, sheet, security_wording_kinds[s->kind],
                                       json_sprintf("%s%s%s%s%s", s->owners,
                                                    s->owners[0] != 0 ? "：" : "", s->object,
                                                    s->object[0] != 0 ? "。" : "", state));
    }
    return GZ_OK;
}

static json_t *assets_section_json(const struct fact_correction_page_state *p)
{
    const struct suit_facts_section sheet = suit_facts_section_new(p, "担保物");
    JSON_EACH(asset, json_object_get(p->draft.suit, "collateral")) {
        const struct loan_security               s = loan_obligations_decode_collateral(asset);
        json_t                                  *added = find_correction_that_added_item(p, asset);
        const struct fact_row_on_correction_page entry = add_row_to_facts_section(
            p, sheet, security_wording_kinds[s.kind], correction_form_display_text("thing", asset));
        set_source_of_displayed_fact(entry, added, NULL);
        set_ledger_as_source(p, entry, added, s.object);
        add_button_to_correct_list_item(p, "thing", "更正", asset, entry);
        add_button_to_correct_list_item(p, "no_thing", NULL, asset, entry);
    }
    if (add_unclaimed_securities(p, sheet) != GZ_OK) {
        json_decref(sheet.json);
        return NULL;
    }
    correction_add_form_button(&p->draft, (struct correction_form_button){.form_name = "thing"},
                               sheet.actions);
    return sheet.json;
}

static void add_fact_of_suit(const struct fact_correction_page_state *p, const char *suit_field,
                             struct suit_facts_section sheet)
{
    const struct correctable_party_or_suit_field *fact =
        party_fact_find_by_suit_field("", suit_field);
    DEFER(json_unref) json_t                *pointer = json_sprintf("/%s", suit_field);
    const struct fact_row_on_correction_page entry = add_row_to_facts_section(
        p, sheet, fact->label,
        json_of_bytes(json_string_bytes(json_path_get(p->draft.suit, suit_field))));
    set_source_of_displayed_fact(entry, find_latest_correction_of_field(p, NULL, suit_field),
                                 json_object_get(p->fact_sources, json_string_value(pointer)));
    correction_add_button_for_suit_fact(&p->draft, NULL, fact, entry.actions);
}

static json_t *asset_freeze_section_json(const struct fact_correction_page_state *p)
{
    static const struct {
        const char *member, *label, *form, *undoing;
    } groups[] = {{"preserved", "诉前保全", "preserved", "no_preserved"},
                  {"preserve", "财产保全申请", "property", "no_property"}};
    const struct suit_facts_section sheet = suit_facts_section_new(p, "保全及其他");
    for (size_t i = 0; i < COUNT_OF(groups); i++) {
        const json_t *known = json_object_get(p->draft.suit, groups[i].member);
        const struct fact_row_on_correction_page entry = add_row_to_facts_section(
            p, sheet, groups[i].label, correction_form_display_text(groups[i].form, known));
        DEFER(json_unref) json_t *slot = json_sprintf("/%s", groups[i].member);
        set_source_of_displayed_fact(entry, find_correction_of_evidence(p, slot), NULL);
        correction_add_form_button(
            &p->draft,
            (struct correction_form_button){.form_name = groups[i].form,
                                            .button_label = known != NULL ? "更正" : NULL,
                                            .initial_values = known},
            entry.actions);
        if (known != NULL)
            correction_add_form_button(
                &p->draft, (struct correction_form_button){.form_name = groups[i].undoing},
                entry.actions);
    }
    add_fact_of_suit(p, "court", sheet);
    add_fact_of_suit(p, "contract/place", sheet);
    return sheet.json;
}

static json_t *costs_section_json(const struct fact_correction_page_state *p)
{
    const struct suit_facts_section sheet = suit_facts_section_new(p, "实现债权的费用");
    JSON_EACH(cost, p->draft.costs) {
        const struct fact_row_on_correction_page entry = add_row_to_facts_section(
            p, sheet, json_member_str(cost, "name"), correction_form_display_text("cost", cost));
        set_source_of_displayed_fact(entry, find_correction_that_added_item(p, cost), NULL);
        add_button_to_correct_list_item(p, "no_cost", NULL, cost, entry);
    }
    correction_add_form_button(&p->draft, (struct correction_form_button){.form_name = "cost"},
                               sheet.actions);
    return sheet.json;
}

/* Returns whether `evidence_ref`, an entry in the staff's list of added or excluded evidence,
 * refers to this evidence `item` of the draft. Copied files are matched by the ID of their
 * original. A generated exhibit has no ID in that list. */
static bool is_same_evidence_item(const struct fact_correction_page_state *p, const json_t *item,
                                  const json_t *evidence_ref)
{
    DEFER(cited_records_fini) struct cited_records cited = {0};
    struct bytes                                   id = json_member_bytes(item, "id");
    const struct voucher_record *r = loan_record_by_evidence_number(&p->draft.facts, id);
    if (r == NULL || cited_records_find(&p->draft.facts, r, &cited) != GZ_OK) return false;
    if (cited.n > 0 && !loan_paper_is_binding(r))
        id = json_member_bool(item, "is_copy") ? cited.rows[0]->id : (struct bytes){0};
    return bytes_eq(id, json_member_bytes(evidence_ref, "id")) &&
           strcmp(json_member_str(item, "kind"), json_member_str(evidence_ref, "kind")) == 0 &&
           strcmp(json_member_str(item, "about"), json_member_str(evidence_ref, "about")) == 0;
}

/* Returns true if the next draft will omit the item: staff have marked it unused, or have removed
 * an item that they had added. */
static bool is_evidence_excluded(const struct fact_correction_page_state *p, const json_t *item)
{
    const struct voucher_record *r =
        loan_record_by_evidence_number(&p->draft.facts, json_member_bytes(item, "id"));
    if (suit_evidence_is_adverse_to_bank(item)) return false;
    JSON_EACH(named, p->named_evidence)
        if (is_same_evidence_item(p, item, named))
            return json_object_get(named, "is_unused") != NULL;
    return r != NULL && bytes_eq(voucher_recorded(r, BYTES_LIT("records_n")), BYTES_LIT("0"));
}

/* Returns a JSON array with one object for each evidence item in the draft: whether staff have
 * excluded the item, and which buttons it has. */
static json_t *evidence_item_actions_json(const struct fact_correction_page_state *p)
{
    json_t *list = json_array();
    JSON_EACH(item, p->drafted_evidence) {
        const bool is_out = is_evidence_excluded(p, item);
        json_t    *row = json_pack("{s:b}", "is_left_out", is_out),
               *actions = add_empty_actions_array(p, row);
        if (!is_out) correction_add_replace_evidence_buttons(&p->draft, item, actions);
        json_array_append_new(list, row);
    }
    return list;
}

static bool is_evidence_in_draft(const struct fact_correction_page_state *p,
                                 const json_t                            *evidence_ref)
{
    JSON_EACH(item, p->drafted_evidence)
        if (is_same_evidence_item(p, item, evidence_ref)) return true;
    return false;
}

/* Lists the evidence that staff have added since the last draft, and the evidence they have
 * excluded. */
static json_t *evidence_section_json(const struct fact_correction_page_state *p)
{
    const struct suit_facts_section sheet = suit_facts_section_new(p, "补充和不采用的证据");
    JSON_EACH(named, p->named_evidence) {
        const bool  is_unused = json_object_get(named, "is_unused") != NULL;
        const char *called = json_member_str(named, "called");
        if (!is_unused &&
            (json_object_get(named, "is_added") == NULL || is_evidence_in_draft(p, named)))
            continue;
        const struct fact_row_on_correction_page entry = add_row_to_facts_section(
            p, sheet, is_unused ? "不采用" : "列入下一版本",
            called[0] != 0 ? json_string(called)
                           : evidence_display_name(json_member_str(named, "kind"),
                                                   json_member_str(named, "about")));
        (void)json_object_set(entry.json, "source", json_object_get(named, "proves"));
        if (is_unused) add_button_to_correct_list_item(p, "used", NULL, named, entry);
        else correction_add_replace_evidence_buttons(&p->draft, named, entry.actions);
    }
    correction_add_new_evidence_button(&p->draft, "", "", sheet.actions);
    return sheet.json;
}

static json_t *custom_complaint_texts_json(const struct fact_correction_page_state *p)
{
    static const struct form_field lines = {.type = TYPED_LINES};
    json_t                        *list = json_array();
    for (const struct complaint_custom_section *o = own_parts; o < own_parts + OWN_PARTS; o++) {
        json_t *part = json_pack(
            "{s:s, s:s, s:o, s:O*}", "name", o->name, "row",
            complaint_custom_section_form_row(o, p->draft.suit), "text",
            correction_field_display_text(&lines, json_object_get(p->draft.suit, o->suit_field)),
            "changed", find_latest_correction_of_field(p, NULL, o->suit_field));
        correction_add_complaint_text_button(&p->draft, o->key, add_empty_actions_array(p, part));
        json_array_append_new(list, part);
    }
    return list;
}

enum gz_err suit_correctable_facts_json(const struct litigation_context *l,
                                        const struct page_call *call, struct suit_view *v,
                                        json_t **out)
{
    DEFER(json_unref) json_t *drafted = v->row.id == 0 ? NULL : suit_evidence_list_items(v->suit);
    DEFER(fact_correction_page_fini) struct fact_correction_page_state p = {
        .may_correct = account_role_allows(&call->who, ACT_SUIT_AMEND),
        .drafted_evidence = drafted,
        .settings = l->settings};
    TRY(next_draft_preview_open(l, v->facts.matter, &v->loaded, date_in_beijing(call->now),
                                &p.draft));
    TRY(correction_history_list(l->db, &p.draft.facts, p.draft.corrections, 0,
                                &p.correction_history));
    if (p.draft.suit == NULL) {
        *out = json_pack("{s:O, s:[], s:[], s:[], s:[]}", "story", p.correction_history,
                         "defendants", "others", "items", "own");
        return *out == NULL ? GZ_MEMORY : GZ_OK;
    }
    p.defendants = json_object_get(p.draft.suit, "defendants");
    p.named_evidence = json_object_get(p.draft.suit, "evidence");
    TRY(suit_field_source_records_json(&p.draft.facts, p.draft.suit, &p.fact_sources));
    TRY(add_provenance_of_robot_and_scan_values(p.draft.collected, p.draft.suit, p.fact_sources));
    TRY(suit_add_provenance_of_corrected_values(&p.draft.facts, p.draft.collected, p.draft.suit,
                                                p.fact_sources));
    json_t *defendants = json_array();
    for (size_t i = 0; i < json_array_size(p.defendants); i++)
        json_array_append_new(defendants, defendant_section_json(&p, i));
    *out = json_pack(
        "{s:O, s:o, s:[o, o, o*], s:o, s:o, s:o, s:o}", "story", p.correction_history, "defendants",
        defendants, "others", other_defendants_section_json(&p), assets_section_json(&p),
        suit_reference_is_entered(v->row.reference) ? NULL : asset_freeze_section_json(&p), "costs",
        costs_section_json(&p), "evidence", evidence_section_json(&p), "items",
        evidence_item_actions_json(&p), "own", custom_complaint_texts_json(&p));
    return *out == NULL ? GZ_MEMORY : GZ_OK;
}

enum gz_err suit_facts_apply_correction(const struct litigation_context *l, struct page_call *call,
                                        const struct suit_view *v, json_t **out)
{
    struct correction_request r = {.by = &call->who,
                                   .permit = &call->permit,
                                   .now = call->now,
                                   .loan = v->facts.matter,
                                   .reference = v->row.reference,
                                   .body = call->body};
    for (struct bytes file; page_call_get_uploaded_file(call, "file", r.files_n + 1, &file);) {
        if (r.files_n == CORRECTION_FILES_MAX)
            return refuse(&call->why, GZ_MALFORMED,
                          "每次最多上传 10 个文件：请合并为一个 PDF，或分次上传");
        TRY(uploaded_paper_check(file, &call->why));
        r.files[r.files_n++] = file;
    }
    TRY(suit_apply_correction(l, &r, &call->why));
    const char *says = v->row.id == 0 ? "已保存，起草时采用。" : "已保存，下一版本采用。";
    *out =
        json_pack("{s:s}", "says", suit_reference_is_entered(v->row.reference) ? "已保存。" : says);
    return *out == NULL ? GZ_MEMORY : GZ_OK;
}
