#include "api/litigation/suit/suit_correction_buttons.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "api/ui_action_button.h"
#include "app/litigation/suit/suit_manual_edits.h"
#include "app/litigation/suit/suit_evidence_list.h"
#include "base/text.h"
#include "core/crypto/hash.h"
#include "host/json_path.h"
#include "host/json_ref.h"
#include "host/json_type_conversions.h"

enum { ACT_NAME_SIZE = 512, KEY_DIGEST_SIZE = 8 };

static json_t *defendants_of(const struct next_draft_preview *m)
{
    return json_object_get(m->suit, "defendants");
}

static json_t *defendant_label_in_draft(const struct next_draft_preview *m, const json_t *defendant)
{
    return defendant_unique_display_name(defendants_of(m), defendant);
}

/* Returns a form field as JSON, prefilled from `initial_values`, which may be NULL. */
static json_t *prefilled_form_field_json(const struct next_draft_preview *m, struct form_field f,
                                         const json_t *initial_values)
{
    DEFER(json_unref) json_t *names = json_array(), *shown = NULL;
    if (initial_values != NULL)
        shown = correction_field_display_text(&f, json_object_get(initial_values, f.key));
    JSON_EACH(d, defendants_of(m))
        if (f.type == TYPED_PARTY) json_array_append_new(names, defendant_label_in_draft(m, d));
    /* Several owners of collateral are offered as they stand. */
    if (f.type == TYPED_PARTY && json_string_length(shown) > 0 &&
        !json_array_contains(names, shown))
        json_array_append(names, shown);
    f.options = names;
    if (json_string_length(shown) > 0) f.initial_value = json_string_value(shown);
    return form_field_to_json(&f);
}

/* Derives a button's key by hashing the hidden fields that it submits. The key survives a page
 * refresh, so an open form stays open, unless the value being corrected has changed. */
static void derive_button_key_from_fixed_fields(const json_t *fixed_fields,
                                                char          out[2 * KEY_DIGEST_SIZE + 1])
{
    char             *text = json_dumps(fixed_fields, JSON_COMPACT | JSON_SORT_KEYS);
    const struct hash h = hash_of(SUITE_GM, bytes_str(text == NULL ? "" : text));
    free(text);
    text_to_hex((struct bytes){h.b, KEY_DIGEST_SIZE}, out);
}

void correction_add_form_button(const struct next_draft_preview *m, struct correction_form_button o,
                                json_t *actions)
{
    DEFER(json_unref) json_t *with = o.fixed_fields != NULL ? o.fixed_fields : json_object();
    DEFER(json_unref) json_t *fields = json_array();
    struct correction_form    form;
    char                      key[2 * KEY_DIGEST_SIZE + 1];
    if (m->suit == NULL || !correction_form_get(o.form_name, o.fact, &form)) return;
    correction_form_fit_to_loan(&form, &m->facts);
    json_object_set_new(with, "form", json_string(o.form_name));
    (void)json_object_set(with, "shown", draft_value_replaced_by_correction(m, with));
    derive_button_key_from_fixed_fields(with, key);
    for (const struct form_field *f = form.fields; f->key != NULL; f++)
        if (json_object_get(with, f->key) == NULL)
            json_array_append_new(fields, prefilled_form_field_json(m, *f, o.initial_values));
    const struct ui_action_button act = {key,
                                         form.event,
                                         json_incref(with),
                                         .name =
                                             o.button_label != NULL ? o.button_label : form.name,
                                         .says = form.explanation,
                                         .fields_json = json_incref(fields)};
    json_array_append_new(actions, ui_action_button_json(&act));
}

/* Adds a button that opens a form for correcting one fact about a defendant or the suit. The form
 * is prefilled with `value`, which may be NULL. */
static void add_button_for_prefilled_fact_form(const struct next_draft_preview *m,
                                               const json_t                    *defendant,
                                               struct correction_form_button o, json_t *value,
                                               json_t *actions)
{
    DEFER(json_unref) json_t *known = json_pack("{s:O*}", "value", value);
    o.form_name = "fact";
    o.initial_values = known;
    o.fixed_fields = json_pack("{s:s*, s:s}", "party",
                               defendant == NULL ? NULL : defendant_id_number_or_name(defendant),
                               "member", o.fact->suit_field);
    correction_add_form_button(m, o, actions);
}

void correction_add_button_for_suit_fact(const struct next_draft_preview              *m,
                                         const json_t                                 *defendant,
                                         const struct correctable_party_or_suit_field *fact,
                                         json_t                                       *actions)
{
    const bool is_set =
        json_path_get(defendant != NULL ? defendant : m->suit, fact->suit_field) != NULL;
    add_button_for_prefilled_fact_form(
        m, defendant,
        (struct correction_form_button){.button_label = is_set ? "更正" : "填写", .fact = fact},
        next_draft_field_value(m, defendant, fact->suit_field), actions);
}

/* Returns the initial values of the form that replaces a dead or dissolved defendant with a
 * successor. For a sole trader's business, the proprietor is suggested, because its debts pass to
 * that person. A further heir gets the same cause and date as the first. */
static json_t *defaults_for_defendant_successor_form(const json_t *defendant)
{
    const json_t *proprietor = json_object_get(defendant, "operator"),
                 *earlier = json_object_get(defendant, "stands_for");
    if (earlier != NULL)
        return json_pack("{s:O*, s:O*}", "cause", json_object_get(earlier, "why"), "on",
                         json_object_get(earlier, "on"));
    if (proprietor == NULL) return NULL;
    return json_pack("{s:s, s:s, s:O*, s:O*, s:O*, s:O*}", "cause", "shop_closed", "kind", "person",
                     "name", json_object_get(proprietor, "name"), "number",
                     json_object_get(proprietor, "id_number"), "address",
                     json_object_get(proprietor, "address"), "phone",
                     json_object_get(defendant, "phone"));
}

void correction_add_defendant_form_button(const struct next_draft_preview *m,
                                          const json_t *defendant, const char *form,
                                          const char *button_label, json_t *actions)
{
    DEFER(json_unref) json_t *known =
        strcmp(form, "successor") == 0   ? defaults_for_defendant_successor_form(defendant)
        : strcmp(form, "guarantee") == 0 ? json_incref(next_draft_field_value(m, defendant, form))
                                         : NULL;
    json_t *with = json_pack("{s:s}", "party", defendant_id_number_or_name(defendant));
    correction_add_form_button(
        m, (struct correction_form_button){form, button_label, with, known, NULL}, actions);
}

void correction_add_replace_evidence_buttons(const struct next_draft_preview *m,
                                             const json_t *evidence_item, json_t *actions)
{
    static const char *const forms[] = {"exchange", "unused"};
    const char              *kind = json_member_str(evidence_item, "kind");
    if (strcmp(kind, "calculation") == 0 || json_object_get(evidence_item, "id") == NULL ||
        suit_evidence_is_adverse_to_bank(evidence_item))
        return;
    for (size_t i = 0; i < COUNT_OF(forms); i++) {
        json_t *with = json_pack("{s:s, s:s, s:s}", "record", json_member_str(evidence_item, "id"),
                                 "kind", kind, "about", json_member_str(evidence_item, "about"));
        correction_add_form_button(
            m, (struct correction_form_button){.form_name = forms[i], .fixed_fields = with},
            actions);
    }
}

static void add_button_for_blank_correction_form(const struct next_draft_preview *m,
                                                 const char *form_name, json_t *actions)
{
    correction_add_form_button(m, (struct correction_form_button){.form_name = form_name}, actions);
}

/* Adds a button that corrects one detail of a defendant. Its label includes the defendant's name,
 * because a list may have such buttons for several defendants. The form is prefilled with
 * `proposed`, or with the current value if that is NULL. */
static void add_button_to_correct_defendant_fact(const struct next_draft_preview *m,
                                                 const json_t                    *defendant,
                                                 const struct correctable_party_or_suit_field *fact,
                                                 json_t *proposed, json_t *actions)
{
    DEFER(json_unref) json_t *label = defendant_label_in_draft(m, defendant);
    char                      name[ACT_NAME_SIZE];
    if (fact == NULL || label == NULL) return;
    (void)snprintf(name, sizeof name, "%s%s的%s",
                   json_path_get(defendant, fact->suit_field) != NULL ? "更正" : "填写",
                   json_string_value(label), fact->label);
    add_button_for_prefilled_fact_form(
        m, defendant, (struct correction_form_button){.button_label = name, .fact = fact},
        proposed != NULL ? proposed : next_draft_field_value(m, defendant, fact->suit_field),
        actions);
}

static void add_button_labelled_with_defendant(const struct next_draft_preview *m,
                                               const json_t *defendant, const char *form_name,
                                               json_t *actions)
{
    DEFER(json_unref) json_t *label = defendant_label_in_draft(m, defendant);
    const char               *who = json_string_value(label);
    char                      name[ACT_NAME_SIZE];
    if (who == NULL) return;
    if (strcmp(form_name, "guarantee") == 0)
        (void)snprintf(name, sizeof name, "%s%s的保证合同",
                       json_object_get(defendant, form_name) != NULL ? "更正" : "填写", who);
    else if (strcmp(form_name, "unsued") == 0)
        (void)snprintf(name, sizeof name, "不将%s列为被告", who);
    else (void)snprintf(name, sizeof name, "%s已死亡或注销，变更被告", who);
    correction_add_defendant_form_button(m, defendant, form_name, name, actions);
}

/* Offers a correction form for each field in the NULL-terminated list `field_names`, for every
 * defendant. */
static void add_field_buttons_for_all_defendants(const struct next_draft_preview *m,
                                                 const char *const *field_names, json_t *actions)
{
    JSON_EACH(d, defendants_of(m))
        for (const char *const *member = field_names; *member != NULL; member++)
            add_button_to_correct_defendant_fact(
                m, d, party_fact_find_by_suit_field(json_member_str(d, "kind"), *member), NULL,
                actions);
}
#define OFFER_MEMBERS(m, acts, ...)                                                                \
    add_field_buttons_for_all_defendants((m), (const char *const[]){__VA_ARGS__, NULL}, (acts))

void correction_add_defendant_detail_buttons(const struct next_draft_preview *m,
                                             const char *detail_kind, json_t *actions)
{
    if (strcmp(detail_kind, "address") == 0)
        OFFER_MEMBERS(m, actions, "address", "service_address");
    if (strcmp(detail_kind, "phone") == 0) OFFER_MEMBERS(m, actions, "phone");
    if (strcmp(detail_kind, "identity") == 0)
        OFFER_MEMBERS(m, actions, "name", "id_number", "credit_code");
}

void correction_add_new_evidence_button(const struct next_draft_preview *m,
                                        const char *evidence_kind, const char *about,
                                        json_t *actions)
{
    if (evidence_kind[0] == 0) add_button_for_blank_correction_form(m, "evidence", actions);
    else if (evidence_kind_is_of_party(evidence_kind) && about[0] == 0)
        correction_add_form_button(m,
                                   (struct correction_form_button){
                                       .form_name = "party_slot",
                                       .fixed_fields = json_pack("{s:s}", "kind", evidence_kind)},
                                   actions);
    else if (strcmp(evidence_kind, "calculation") != 0)
        correction_add_form_button(
            m,
            (struct correction_form_button){
                .form_name = "slot",
                .fixed_fields = json_pack("{s:s, s:s}", "kind", evidence_kind, "about", about)},
            actions);
}

void correction_add_complaint_text_button(const struct next_draft_preview *m, const char *section,
                                          json_t *actions)
{
    const struct complaint_custom_section *p = complaint_custom_section_find(section);
    char                                   name[ACT_NAME_SIZE];
    if (p == NULL) return;
    DEFER(json_unref) json_t *known =
        json_pack("{s:O*}", "text", json_object_get(m->suit, p->suit_field));
    (void)snprintf(name, sizeof name, "在“%s”中添加补充内容", p->name);
    correction_add_form_button(m,
                               (struct correction_form_button){
                                   "own", name, json_pack("{s:s}", "part", section), known, NULL},
                               actions);
}

/* Adds a link to the litigation settings page. `pointer` is the JSON pointer of the setting to fix,
 * or "" if the loan's sub-branch has no settings yet. */
static void add_link_to_suit_settings(const struct next_draft_preview *m, const char *pointer,
                                      json_t *actions)
{
    const char *loan = m->facts.matter;
    char        to[ACT_NAME_SIZE];
    (void)snprintf(to, sizeof to, "/settings?loan=%s%s%s&back=/suits/%s", loan,
                   pointer[0] != 0 ? "&field=" : "", pointer, loan);
    json_array_append_new(actions,
                          ui_action_button_json(&(struct ui_action_button){
                              .key = "settings", .name = "前往设置修改", .link_path = to}));
}

static void add_buttons_to_correct_collateral(const struct next_draft_preview *m,
                                              json_t *collateral, json_t *actions)
{
    if (!json_is_object(collateral)) return;
    correction_add_form_button(
        m,
        (struct correction_form_button){"thing", "更正担保物",
                                        json_pack("{s:O}", "item", collateral), collateral, NULL},
        actions);
    correction_add_form_button(
        m,
        (struct correction_form_button){.form_name = "no_thing",
                                        .fixed_fields = json_pack("{s:O}", "item", collateral)},
        actions);
}

/* Returns the element of the suit's array `list` to which the JSON pointer "/LIST/INDEX/REST"
 * refers, and sets *rest to REST. Returns NULL if the pointer refers to another array. */
static json_t *suit_list_item_at_json_pointer(const json_t *suit, const char *pointer,
                                              const char *list, const char **rest)
{
    const size_t n = strlen(list);
    char        *end;
    if (strncmp(pointer + 1, list, n) != 0 || pointer[n + 1] != '/') return NULL;
    const size_t at = strtoul(pointer + n + 2, &end, 10);
    *rest = end + (*end == '/');
    return json_array_get(json_object_get(suit, list), at);
}

static void add_button_for_invalid_defendant_field(const struct next_draft_preview *m,
                                                   const json_t *defendant, const char *field_name,
                                                   json_t *actions)
{
    const char                                   *kind = json_member_str(defendant, "kind");
    const struct correctable_party_or_suit_field *fact =
        party_fact_find_by_suit_field(kind, field_name);
    if (strcmp(field_name, "head") == 0) fact = party_fact_find_by_suit_field(kind, "head/name");
    if (strcmp(field_name, "operator") == 0)
        fact = party_fact_find_by_suit_field(kind, "operator/name");
    if (strcmp(field_name, "head/phone") == 0) fact = party_fact_find_by_suit_field(kind, "phone");
    if (fact != NULL) add_button_to_correct_defendant_fact(m, defendant, fact, NULL, actions);
    else if (strncmp(field_name, "guarantee", strlen("guarantee")) == 0)
        add_button_labelled_with_defendant(m, defendant, "guarantee", actions);
    /* No form can correct this field. Staff must remove the defendant from the suit and add them
     * again, so offer the removal. */
    else add_button_labelled_with_defendant(m, defendant, "unsued", actions);
}

static bool begins_with(const char *text, const char *prefix)
{
    return bytes_starts(bytes_str(text), bytes_str(prefix));
}

void correction_add_buttons_for_suit_field(const struct next_draft_preview *m, const json_t *suit,
                                           const char *json_pointer, json_t *actions)
{
    static const char *const of_settings[] = {"/plaintiff",      "/court",
                                              "/form",           "/mediation",
                                              "/contract/title", "/contract/revolving",
                                              "/contract/place", "/contract/clauses"};
    const char              *rest = "";
    if (json_pointer[0] != '/') return;
    const json_t *named = suit_list_item_at_json_pointer(suit, json_pointer, "defendants", &rest);
    const json_t *d =
        named == NULL ? NULL : next_draft_find_defendant(m, defendant_id_number_or_name(named));
    const struct correctable_party_or_suit_field *fact =
        party_fact_find_by_suit_field("", json_pointer + 1);
    if (d != NULL) add_button_for_invalid_defendant_field(m, d, rest, actions);
    if (fact != NULL) correction_add_button_for_suit_fact(m, NULL, fact, actions);
    if (strcmp(json_pointer, "/defendants") == 0)
        add_button_for_blank_correction_form(m, "defendant", actions);
    if (strcmp(json_pointer, "/collateral") == 0)
        add_button_for_blank_correction_form(m, "thing", actions);
    add_buttons_to_correct_collateral(
        m, suit_list_item_at_json_pointer(suit, json_pointer, "collateral", &rest), actions);
    const bool is_preserved = begins_with(json_pointer, "/preserved");
    if (is_preserved || begins_with(json_pointer, "/preserve"))
        correction_add_form_button(
            m,
            (struct correction_form_button){.form_name = is_preserved ? "preserved" : "property",
                                            .initial_values = json_object_get(
                                                m->suit, is_preserved ? "preserved" : "preserve")},
            actions);
    for (size_t i = 0; i < COUNT_OF(of_settings); i++)
        if (begins_with(json_pointer, of_settings[i]))
            add_link_to_suit_settings(m, json_pointer, actions);
}

static bool is_borrower(const json_t *defendant)
{
    return json_member_is(defendant, "role", "borrower");
}

static bool screening_names_defendant(const struct screening_result *finding,
                                      const json_t                  *defendant)
{
    return strcmp(finding->party, defendant_name(defendant)) == 0;
}

/* Adds a button for each correction form in the NULL-terminated list `forms`, once per defendant
 * named by the failed pre-suit check. If the check names nobody or masks the names, all defendants
 * get the buttons. */
static void add_form_buttons_for_named_defendants(const struct next_draft_preview *m,
                                                  const struct screening_result   *finding,
                                                  const char *const *forms, json_t *actions)
{
    const json_t *defendants = defendants_of(m), *d;
    bool          names_any = false;
    size_t        i;
    json_array_foreach(defendants, i, d) names_any |= screening_names_defendant(finding, d);
    json_array_foreach(defendants, i, d) {
        const bool is_alone =
            i == 0 && is_borrower(d) && !is_borrower(json_array_get(defendants, 1));
        if (names_any && !screening_names_defendant(finding, d)) continue;
        for (const char *const *form = forms; *form != NULL; form++)
            if (!is_alone || strcmp(*form, "unsued") != 0)
                add_button_labelled_with_defendant(m, d, *form, actions);
    }
}
#define OFFER_FOR_NAMED(m, finding, acts, ...)                                                     \
    add_form_buttons_for_named_defendants((m), (finding),                                          \
                                          (const char *const[]){__VA_ARGS__, NULL}, (acts))

/* Adds a button for each defendant to correct the address for service, after a pre-suit check has
 * found a newer address. The newer address is prefilled for the defendants who still have the old
 * one. */
static void add_buttons_to_update_defendant_addresses(const struct next_draft_preview *m,
                                                      const struct screening_result   *finding,
                                                      json_t                          *actions)
{
    JSON_EACH(d, defendants_of(m)) {
        const bool has_moved =
            json_equal(json_object_get(d, "address"), json_path_get(finding->values, "0/value"));
        add_button_to_correct_defendant_fact(
            m, d, party_fact_find_by_suit_field(json_member_str(d, "kind"), "service_address"),
            has_moved ? json_path_get(finding->values, "1/value") : NULL, actions);
    }
}

static void add_buttons_to_delete_claimed_costs(const struct next_draft_preview *m, json_t *actions)
{
    char name[ACT_NAME_SIZE];
    JSON_EACH(cost, m->costs) {
        (void)snprintf(name, sizeof name, "删除%s", json_member_str(cost, "name"));
        correction_add_form_button(
            m,
            (struct correction_form_button){.form_name = "no_cost",
                                            .button_label = name,
                                            .fixed_fields = json_pack("{s:O}", "item", cost)},
            actions);
    }
}

/* Adds the buttons for supporting a claim, such as loan acceleration: one to add evidence, and a
 * link to the settings if the contract clause is missing. */
static void add_buttons_to_supply_clause_and_evidence(const struct next_draft_preview *m,
                                                      const char *clause_pointer,
                                                      const char *evidence_kind, json_t *actions)
{
    if (json_path_get(m->suit, clause_pointer + 1) == NULL)
        add_link_to_suit_settings(m, clause_pointer, actions);
    correction_add_new_evidence_button(m, evidence_kind, "", actions);
}

static void add_buttons_to_replace_unverified_evidence(const struct next_draft_preview *m,
                                                       const json_t                    *suit,
                                                       const struct screening_result   *finding,
                                                       json_t                          *actions)
{
    DEFER(json_unref) json_t *items = suit_evidence_list_items(suit);
    JSON_EACH(item, items)
        if (finding->evidence_id[0] != 0 && json_member_is(item, "id", finding->evidence_id) &&
            strcmp(json_member_str(item, "kind"), finding->evidence_kind) == 0)
            correction_add_replace_evidence_buttons(m, item, actions);
}

static void add_buttons_to_correct_suit_parties(const struct next_draft_preview *m,
                                                const struct screening_result   *finding,
                                                json_t                          *actions)
{
    switch (finding->id) {
    case SCREENING_SCREEN_GUARANTEE_OVER:
    case SCREENING_SCREEN_GUARANTEE_DOUBTFUL:
        OFFER_FOR_NAMED(m, finding, actions, "guarantee", "unsued");
        break;
    case SCREENING_SCREEN_GUARANTEE_SOON: OFFER_FOR_NAMED(m, finding, actions, "guarantee"); break;
    case SCREENING_SCREEN_LIMITATION_OVER:
        if (finding->guarantor[0] != 0) OFFER_FOR_NAMED(m, finding, actions, "unsued");
        break;
    case SCREENING_LOAN_PARTY_GONE:
    case SCREENING_CONFLICT_CLOSED:
        OFFER_FOR_NAMED(m, finding, actions, "successor", "unsued");
        break;
    case SCREENING_CONFLICT_GUARANTOR:
        add_button_for_blank_correction_form(m, "defendant", actions);
        [[fallthrough]];
    case SCREENING_PAPER_SAME_PARTY:
    case SCREENING_LOAN_PARTY_BANKRUPT: OFFER_FOR_NAMED(m, finding, actions, "unsued"); break;
    case SCREENING_SCREEN_SECURITY:
    case SCREENING_CONFLICT_SECURITY:
        add_button_for_blank_correction_form(m, "thing", actions);
        [[fallthrough]];
    case SCREENING_SCREEN_BORROWER_OMITTED:
    case SCREENING_PAPER_NO_BORROWER:
        add_button_for_blank_correction_form(m, "defendant", actions);
        break;
    case SCREENING_CONFLICT_NAME:
        OFFER_MEMBERS(m, actions, "name", "head/name", "operator/name");
        break;
    case SCREENING_CONFLICT_NUMBER:
        OFFER_MEMBERS(m, actions, "id_number", "credit_code", "operator/id_number");
        break;
    case SCREENING_CONFLICT_PHONE: OFFER_MEMBERS(m, actions, "phone"); break;
    case SCREENING_CONFLICT_ADDRESS: OFFER_MEMBERS(m, actions, "address"); break;
    case SCREENING_CONFLICT_NEWER_ADDRESS:
        add_buttons_to_update_defendant_addresses(m, finding, actions);
        break;
    default: break;
    }
}

void correction_add_buttons_for_failed_check(const struct next_draft_preview *m, const json_t *suit,
                                             const struct screening_result *finding,
                                             json_t                        *actions)
{
    switch (finding->id) {
    case SCREENING_SCREEN_SETTINGS: add_link_to_suit_settings(m, "", actions); break;
    case SCREENING_PAPER_AGENTS: add_link_to_suit_settings(m, "/plaintiff/agents", actions); break;
    case SCREENING_PAPER_PROOF:
        correction_add_new_evidence_button(m, finding->evidence_kind, finding->evidence_about,
                                           actions);
        break;
    case SCREENING_PAPER_CHECK:
        add_buttons_to_replace_unverified_evidence(m, suit, finding, actions);
        break;
    case SCREENING_PAPER_ACCELERATION:
        add_buttons_to_supply_clause_and_evidence(m, "/contract/clauses/acceleration",
                                                  "acceleration", actions);
        break;
    case SCREENING_PAPER_COSTS:
        add_buttons_to_supply_clause_and_evidence(m, "/contract/clauses/costs", "cost", actions);
        [[fallthrough]];
    case SCREENING_PAPER_COURT_FEE: add_buttons_to_delete_claimed_costs(m, actions); break;
    default:
        correction_add_buttons_for_suit_field(m, suit, finding->place, actions);
        add_buttons_to_correct_suit_parties(m, finding, actions);
    }
}
