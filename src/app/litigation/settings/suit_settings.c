#include "app/litigation/settings/suit_settings.h"

#include <string.h>

#include "app/form/input_form.h"
#include "app/litigation/settings_shelf.h"
#include "app/loan/conflicting_borrowers.h"
#include "app/record/loan_number.h"
#include "app/settings_rows.h"
#include "base/beijing.h"
#include "base/folded_number.h"
#include "base/refusal.h"
#include "host/host.h"
#include "host/json_path.h"
#include "host/json_ref.h"
#include "host/json_type_conversions.h"
#include "host/handwritten_json.h"
#include "litigation/json_value_parsers.h"
#include "litigation/loan/loan_claim.h"
#include "litigation/suit_field_schema.h"

/* --- reading the settings file ---------------------------------------------------------------- */

static int trim_json_value(json_t *value);

static int trim_nested_json_strings(json_t *value)
{
    int         failed = 0;
    const char *name;
    json_t     *member;
    size_t      i;
    json_array_foreach(value, i, member) failed |= trim_json_value(member);
    json_object_foreach(value, name, member) failed |= trim_json_value(member);
    return failed;
}

static int trim_json_value(json_t *value)
{
    if (!json_is_string(value)) return trim_nested_json_strings(value);
    const struct bytes text = {(const uint8_t *)json_string_value(value),
                               json_string_length(value)},
                       trimmed = form_trim_whitespace(text);
    if (trimmed.n == text.n) return 0;
    DEFER(json_unref) json_t *kept = json_stringn((const char *)trimmed.p, trimmed.n);
    return kept == NULL
               ? -1
               : json_string_setn(value, json_string_value(kept), json_string_length(kept));
}

static json_t *terms_of_row(const json_t *row)
{
    return json_object_get(row, "terms");
}

/* Whether every interest rule in `rules`, such as grace_days, is among the `allowed` names and
 * valid. A typing error must not fall back on a default, which would change the amount claimed. */
static bool are_interest_rules_valid(json_t *rules, const char *allowed)
{
    const char *name;
    json_t     *value;
    json_object_foreach(rules, name, value) {
        const struct loan_field_name_and_value rule = {bytes_str(name), json_string_bytes(value)};
        if (!json_is_string(value) || !spaced_list_contains_word(bytes_str(allowed), rule.name) ||
            !loan_contract_term_default_is_valid(rule))
            return false;
    }
    return rules == NULL || json_is_object(rules);
}

static enum gz_err check_interest_rules(const char *path, const json_t *settings, struct buf *why)
{
    static const struct {
        const char *name, *allowed;
    } lists[] = {{"branches", "rest_days grace_days allocation compound_rule day_base"},
                 {"texts", LOAN_SURCHARGE_SETTING}};
    const json_t *row;
    size_t        i;
    enum gz_err   e = GZ_OK;
    for (size_t k = 0; k < COUNT_OF(lists); k++) {
        const json_t *rows = json_object_get(settings, lists[k].name);
        json_array_foreach(rows, i, row) {
            if (are_interest_rules_valid(terms_of_row(row), lists[k].allowed)) continue;
            (void)buf_addf(why, "%s: %s 第 %zu 项的 terms 不能使用，%s\n", path, lists[k].name,
                           i + 1, loan_settings_hint);
            e = GZ_MALFORMED;
        }
    }
    return e;
}

enum gz_err suit_settings_read(const char *path, json_t **out, struct buf *why)
{
    static const char *const  lists[] = {"branches", "texts", "matters", "bank"};
    DEFER(json_unref) json_t *settings = NULL;
    TRY(handwritten_json_read_file(path, SUIT_SETTINGS_MAX, &settings, why));
    for (size_t i = 0; i < COUNT_OF(lists); i++) {
        const json_t *list = json_object_get(settings, lists[i]);
        if (list == NULL || json_is_array(list)) continue;
        return refusef(why, GZ_MALFORMED, "%s: %s: 须是列表：[ … ] (a list is wanted)\n", path,
                       lists[i]);
    }
    /* Whitespace is trimmed, except in the contract templates ("texts"), whose clauses must stay
     * exactly as they were signed. */
    for (size_t i = 0; i < COUNT_OF(lists); i++)
        if (strcmp(lists[i], "texts") != 0 &&
            trim_nested_json_strings(json_object_get(settings, lists[i])) != 0)
            return GZ_MEMORY;
    TRY(check_interest_rules(path, settings, why));
    if (json_object_get(settings, "lpr") != NULL)
        return refusef(
            why, GZ_MALFORMED,
            "%s: lpr: 此处不能填写 LPR：请用 guzheng reference load 导入各期报价，再删去该列表\n",
            path);
    *out = json_incref(settings);
    return GZ_OK;
}

/* --- looking up settings rows ----------------------------------------------------------------- */

json_t *suit_settings_for_branch(const json_t *settings, const struct loan_facts *f)
{
    return settings_row_find(
        settings, settings_scope_of_loan("branches", loan_lender_or_sub_branch_name(f, "lender"),
                                         loan_lender_or_sub_branch_name(f, "sub_branch")));
}

static struct bytes title_of_text(const json_t *row)
{
    return json_string_bytes(json_path_get(row, "contract/title"));
}

/* A sheet may give the title of the text that has no number. */
static json_t *find_row_of_contract_text(const json_t *settings, const struct loan_facts *f)
{
    const struct voucher_record *first = loan_first_contract(f);
    const struct bytes           id = loan_field_value(f, first, "template_id"), none = {0};
    const struct bytes           version = loan_field_value(f, first, "template_version");
    json_t *row = settings_row_find(settings, settings_scope_of_loan("texts", id, version));
    if (row != NULL || id.n == 0) return row;
    row = settings_row_find(settings, settings_scope_of_loan("texts", none, none));
    return bytes_eq(title_of_text(row), id) ? row : NULL;
}

struct bytes suit_settings_contract_title(const json_t *settings, const struct loan_facts *f)
{
    return title_of_text(find_row_of_contract_text(settings, f));
}

struct interest_rules suit_settings_interest_rules(const json_t            *settings,
                                                   const struct loan_facts *f)
{
    return (struct interest_rules){terms_of_row(suit_settings_for_branch(settings, f)),
                                   terms_of_row(find_row_of_contract_text(settings, f))};
}

struct branch_repayment_account suit_settings_repayment_account(const json_t            *settings,
                                                                const struct loan_facts *f)
{
    static const char *const paths[] = {"account/name", "account/number", "account/bank",
                                        "plaintiff/service/phone"};
    const json_t            *row = suit_settings_for_branch(settings, f);
    struct bytes             values[COUNT_OF(paths)];
    for (size_t i = 0; i < COUNT_OF(paths); i++) {
        const char *text = json_string_value(json_path_get(row, paths[i]));
        values[i] = bytes_str(text == NULL ? "" : text);
    }
    return (struct branch_repayment_account){values[0], values[0].n > 0 ? values[1] : values[0],
                                             values[2], values[3]};
}

/* The bank's name decides which rules hold for a loan without a lender. */
static void add_default_lender_to_rules(const json_t *settings, json_t *rules)
{
    const struct bytes name = settings_bank_name(settings);
    if (json_array_size(rules) > 0 && settings_have_lender(settings, name))
        json_array_append_new(rules, json_of_bytes(name));
}

static json_t *all_interest_rules(const json_t *settings)
{
    json_t *list = json_array();
    JSON_EACH(row, json_object_get(settings, "branches")) {
        if (terms_of_row(row) == NULL) continue;
        json_array_append_new(list,
                              json_pack("[O?, O?, O]", json_object_get(row, "lender"),
                                        json_object_get(row, "sub_branch"), terms_of_row(row)));
    }
    JSON_EACH(row, json_object_get(settings, "texts"))
        if (json_object_size(terms_of_row(row)) > 0) json_array_append(list, row);
    add_default_lender_to_rules(settings, list);
    return list;
}

/* Lists the interest rules ("terms") of each branch entry in the settings, last entry first.
 * Trailing entries without rules are left out. Earlier entries without rules stay, because a loan
 * uses the first entry that matches. */
json_t *suit_settings_list_branch_interest_rules(const json_t *settings)
{
    const json_t *rows = json_object_get(settings, "branches");
    json_t       *list = json_array();
    for (size_t i = json_array_size(rows); i-- > 0;) {
        const json_t *row = json_array_get(rows, i);
        if (json_array_size(list) == 0 && terms_of_row(row) == NULL) continue;
        json_array_append_new(list,
                              json_pack("[O?, O?, O?]", json_object_get(row, "lender"),
                                        json_object_get(row, "sub_branch"), terms_of_row(row)));
    }
    add_default_lender_to_rules(settings, list);
    return list;
}

enum gz_err save_interest_rules_with_draft_claim(const json_t *settings, json_t *claim_snapshot)
{
    json_t *notes = json_pack("{s:o, s:I}", "terms", all_interest_rules(settings), "settings",
                              (json_int_t)settings_version_number(settings));
    return json_object_update_new(claim_snapshot, notes) == 0 ? GZ_OK : GZ_MEMORY;
}

size_t take_settings_version_from_saved_claim(json_t *claim_snapshot)
{
    const json_int_t number = json_member_int(claim_snapshot, "settings");
    (void)json_object_del(claim_snapshot, "settings");
    return (size_t)number;
}

bool take_saved_interest_rules_and_compare(const json_t *settings, json_t *claim_snapshot)
{
    DEFER(json_unref) json_t *now = all_interest_rules(settings);
    const bool                is_same = json_equal(json_object_get(claim_snapshot, "terms"), now);
    (void)json_object_del(claim_snapshot, "terms");
    return is_same;
}

json_t *suit_settings_contract_template(const json_t *settings, const struct loan_facts *f)
{
    return json_object_get(find_row_of_contract_text(settings, f), "contract");
}

bool suit_settings_have_own_text(const json_t *settings, const struct loan_facts *f)
{
    return settings_scope_of("texts", find_row_of_contract_text(settings, f)).names[0].n > 0;
}

static enum gz_err is_same_contract_number(struct bytes normalised, struct bytes typed,
                                           bool *is_same)
{
    DEFER(buf_fini) struct buf other = {0};
    *is_same = bytes_eq(normalised, typed);
    /* Skip the slow normalisation if it cannot change the result. */
    if (*is_same || loan_number_is_normalised(typed)) return GZ_OK;
    TRY(folded_number_add(typed, &other));
    *is_same = other.n > 0 && bytes_eq(normalised, buf_bytes(&other));
    return GZ_OK;
}

json_t *suit_settings_for_loan(const json_t *settings, const struct loan_facts *f)
{
    const struct bytes         no = loan_field_value(f, loan_first_contract(f), "contract_no");
    const json_t              *rows = json_object_get(settings, "matters");
    json_t                    *found = NULL;
    DEFER(buf_fini) struct buf folded = {0};
    if (folded_number_add(no, &folded) != GZ_OK) return NULL;
    JSON_EACH(row, rows) {
        const char *contract = json_string_value(json_object_get(row, "contract_no"));
        bool        is_same = false;
        if (contract == NULL) continue;
        if (bytes_eq(bytes_str(contract), no)) return row;
        if (found != NULL) continue;
        if (is_same_contract_number(buf_bytes(&folded), bytes_str(contract), &is_same) != GZ_OK)
            return NULL;
        if (is_same) found = row;
    }
    return found;
}

struct date suit_settings_payments_since(const json_t *settings)
{
    return json_member_date(settings_row_find(settings, settings_scope_of("bank", NULL)),
                            "payments_since");
}

/* --- warnings about unused settings ----------------------------------------------------------- */

enum gz_err suit_settings_warn_of_unknown_contract_nos(const json_t      *settings,
                                                       const struct bank *bank, struct db *db)
{
    const json_t *rows = json_object_get(settings, "matters"), *row;
    size_t        i;
    json_array_foreach(rows, i, row) {
        const char *contract = json_string_value(json_object_get(row, "contract_no"));
        int64_t     loan_id;
        enum gz_err e = contract == NULL ? GZ_MISSING
                                         : loan_number_search(bank, db, (struct bytes){0},
                                                              bytes_str(contract), &loan_id);
        if (e != GZ_MISSING) TRY(e);
        else
            log_line(LOG_WARNING, "suits",
                     "诉讼设置 matters 第 %zu 项没有对应的贷款：请核对 contract_no", i + 1);
    }
    return GZ_OK;
}
