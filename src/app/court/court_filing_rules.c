#include "app/court/court_filing_rules.h"

#include <stdlib.h>

#include "app/court/filing_json_helpers.h"
#include "app/operative_part_json.h"
#include "base/refusal.h"
#include "host/file.h"
#include "host/folder_list.h"
#include "host/json_ref.h"
#include "host/json_text.h"
#include "host/json_type_conversions.h"
#include "host/handwritten_json.h"
#include "litigation/docket_entry_codes.h"

enum { POLICY_SIZE_MAX = 4 * 1024 * 1024, RULES_PATH_MAX = 4096 };

struct court_filing_rule_versions {
    size_t n;
    struct court_rules_version_entry {
        struct buf                text, memory;
        struct court_filing_rules policy;
    } list[COURT_RULES_MAX]; /* the versions of the rules, sorted by start date */
};

void court_rules_close(struct court_filing_rule_versions **r)
{
    if (*r == NULL) return;
    for (size_t i = 0; i < (*r)->n; i++) {
        buf_fini(&(*r)->list[i].text);
        buf_fini(&(*r)->list[i].memory);
    }
    free(*r);
    *r = NULL;
}

static int64_t rules_version_start_day(const struct court_rules_version_entry *p)
{
    return date_to_days(p->policy.effective_from);
}

/* Inserts a version of the acceptance rules, sorted by start date. GZ_CONFLICT: another version has
 * the same number or start date. */
static enum gz_err insert_rules_version(struct court_filing_rule_versions      *r,
                                        const struct court_rules_version_entry *p)
{
    size_t at = r->n;
    for (size_t i = 0; i < r->n; i++)
        if (r->list[i].policy.version == p->policy.version ||
            rules_version_start_day(&r->list[i]) == rules_version_start_day(p))
            return GZ_CONFLICT;
    for (; at > 0 && rules_version_start_day(&r->list[at - 1]) > rules_version_start_day(p); at--)
        r->list[at] = r->list[at - 1];
    r->list[at] = *p;
    r->n++;
    return GZ_OK;
}

/* Decodes one version of the acceptance rules and adds it to `r`. *why gets one line per validation
 * error, starting with the field's name. */
static enum gz_err decode_and_add_rules_version(struct court_filing_rule_versions *r,
                                                struct buf *text, struct buf *why)
{
    DEFER(buf_fini) struct buf       memory = {0};
    struct court_rules_version_entry p = {0};
    const size_t                     room = filing_rules_decode_arena_size(text->n);
    if (r->n == COURT_RULES_MAX) return refuse(why, GZ_LIMIT, "version: too many versions\n");
    TRY(buf_reserve(&memory, room));
    TRY(filing_rules_decode(buf_bytes(text), &(struct arena){.p = memory.p, .cap = room}, &p.policy,
                            why));
    p.text = *text;
    p.memory = memory;
    if (insert_rules_version(r, &p) != GZ_OK)
        return refuse(why, GZ_CONFLICT,
                      "version: its number or its first day stands in another version too\n");
    /* `r` now owns the rules' text and memory, so do not free them here */
    *text = memory = (struct buf){0};
    return GZ_OK;
}

static enum gz_err read_built_in_rules(struct court_filing_rule_versions *r, struct buf *why)
{
    for (size_t i = 0; i < court_policies_n; i++) {
        DEFER(buf_fini) struct buf text = {0};
        TRY(buf_add(&text, court_policies[i].content));
        TRY(decode_and_add_rules_version(r, &text, why));
    }
    return GZ_OK;
}

/* Adds the built-in labels that a court's own rules lack. Filers' programs need these labels to
 * display docket codes and document types that they do not know. Returns whether a label was
 * added. */
static bool add_missing_docket_labels_to_rules(json_t *court_labels, const json_t *built_in_labels)
{
    const size_t n = json_object_size(court_labels);
    for (enum docket_entry_code code = 0; code <= DOCKET_CODES_N; code++) {
        const char *name = code < DOCKET_CODES_N ? docket_code_name(code) : OPERATIVE_SLOT;
        if (json_object_get(court_labels, name) == NULL)
            (void)json_object_set(court_labels, name, json_object_get(built_in_labels, name));
    }
    return json_object_size(court_labels) > n;
}

/* Adds the built-in kinds of follow-up filings (amendment, appeal and so on), with their labels, to
 * a court's rules that lack them. The rules may predate these kinds. Rules that set "kinds_closed"
 * get no new kinds. */
static enum gz_err add_missing_filing_kinds_to_rules(struct buf *rules_json)
{
    static const char *const kinds[] = {
        "amendment",        "evidence",           "preservation",
        "appeal",           "enforcement",        "settlement",
        "evidence_opinion", "jurisdiction_reply", "enforcement_statement"};
    const struct bytes        newest = court_policies[court_policies_n - 1].content;
    DEFER(json_unref) json_t *default_rules = json_parse(newest);
    DEFER(json_unref) json_t *court_rules = json_parse(buf_bytes(rules_json));
    json_t                   *rows = json_object_get(court_rules, "kinds");
    const size_t              n = json_array_size(rows);
    if (n == 0) return GZ_OK;
    json_t    *labels = json_object_get(court_rules, "labels");
    json_t    *default_labels = json_object_get(default_rules, "labels");
    const bool has_new_labels = add_missing_docket_labels_to_rules(labels, default_labels);
    for (size_t i = 0; i < COUNT_OF(kinds) && !json_member_bool(court_rules, "kinds_closed"); i++) {
        const json_t *row =
            find_json_row_by_field(json_object_get(default_rules, "kinds"), "kind", kinds[i]);
        if (find_json_row_by_field(rows, "kind", kinds[i]) != NULL) continue;
        TRY(json_append(rows, json_deep_copy(row)));
    }
    if (json_array_size(rows) == n && !has_new_labels) return GZ_OK;
    if (json_array_size(rows) > n) (void)json_object_update_missing(labels, default_labels);
    rules_json->n = 0;
    return json_add_text(court_rules, rules_json);
}

static int is_rules_file_name(const struct dirent *e)
{
    const size_t n = strlen(e->d_name);
    return e->d_name[0] != '.' && n > 5 && strcmp(e->d_name + n - 5, ".json") == 0;
}

static enum gz_err read_rules_file(struct court_filing_rule_versions *r, const char *path,
                                   struct buf *why)
{
    DEFER(buf_fini) struct buf saved = {0}, text = {0}, defects = {0};
    DEFER(json_unref) json_t  *parsed = NULL;
    enum gz_err                e = file_read(path, POLICY_SIZE_MAX, &saved);
    if (e != GZ_OK) (void)buf_addf(why, "%s: %s\n", path, err_sentence(e));
    TRY(e);
    TRY(buf_add(&text, buf_bytes(&saved)));
    TRY(add_missing_filing_kinds_to_rules(&text));
    e = decode_and_add_rules_version(r, &text, &defects);
    if (e == GZ_OK) return GZ_OK;
    /* Parse the file again, so that a syntax error is reported with its line number. */
    TRY(handwritten_json_parse(path, buf_bytes(&saved), &parsed, why));
    TRY(json_errors_add_line_numbers(path, buf_bytes(&saved), buf_bytes(&defects), why));
    return e;
}

static enum gz_err read_rules_folder(struct court_filing_rule_versions *r, const char *folder,
                                     struct buf *why)
{
    DEFER(folder_list_fini) struct folder_list names = {0};
    const enum gz_err e = folder_list_read(folder, is_rules_file_name, &names);
    if (e != GZ_OK) (void)buf_addf(why, "%s: %s\n", folder, err_sentence(e));
    TRY(e);
    enum gz_err first = GZ_OK;
    for (int i = 0; i < names.n; i++) {
        char path[RULES_PATH_MAX];
        TRY(path_join(folder, names.entries[i]->d_name, path, sizeof path));
        const enum gz_err one = read_rules_file(r, path, why);
        if (first == GZ_OK) first = one;
    }
    if (names.n > 0) return first;
    return refusef(why, GZ_MISSING, "%s: no *.json in it\n", folder);
}

enum gz_err court_rules_open(const char *folder, struct court_filing_rule_versions **out,
                             struct buf *why)
{
    DEFER(court_rules_close) struct court_filing_rule_versions *r = calloc(1, sizeof *r);
    if (r == NULL) return GZ_MEMORY;
    TRY(folder[0] == 0 ? read_built_in_rules(r, why) : read_rules_folder(r, folder, why));
    *out = r;
    r = NULL;
    return GZ_OK;
}

static size_t rules_version_index_on_date(const struct court_filing_rule_versions *r,
                                          struct date                              day)
{
    size_t i = r->n - 1;
    while (i > 0 && rules_version_start_day(&r->list[i]) > date_to_days(day)) i--;
    return i;
}

const struct court_filing_rules *court_rules_in_force_on(const struct court_filing_rule_versions *r,
                                                         struct date day)
{
    return &r->list[rules_version_index_on_date(r, day)].policy;
}

const struct court_filing_rules *court_rules_next_version(
    const struct court_filing_rule_versions *r, struct date day)
{
    const size_t i = rules_version_index_on_date(r, day) + 1;
    return i < r->n ? &r->list[i].policy : NULL;
}

const struct court_filing_rules *court_rules_find_version(
    const struct court_filing_rule_versions *r, uint64_t version)
{
    for (size_t i = 0; i < r->n; i++)
        if (r->list[i].policy.version == version) return &r->list[i].policy;
    return NULL;
}
