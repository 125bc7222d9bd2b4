#include "robot/flow_search_term_tracking.h"

#include <string.h>

#include "host/host.h"

/* The shortest search term that is tracked, in bytes. A shorter text would match on any page. */
enum { SOUGHT_SIZE_MIN = 4 };

static enum dictionary_value_type configured_value_type_of_field(const struct flow_runner *p,
                                                                 const char               *name)
{
    const struct label_dictionary_entry *word =
        label_dictionary_find_entry(p->execution->dictionary, bytes_str(name));
    return word == NULL ? WORD_TEXT : word->type;
}

/* Returns true if `haystack`, a JSON string, array or object, contains `search_term`. */
static bool json_contains_search_term(const json_t *haystack, const json_t *search_term)
{
    const char *key;
    json_t     *member;
    size_t      i;
    bool        holds = json_is_string(haystack) &&
                        strstr(json_string_value(haystack), json_string_value(search_term)) != NULL;
    json_array_foreach(haystack, i, member) holds |= json_contains_search_term(member, search_term);
    json_object_foreach((json_t *)(uintptr_t)haystack, key, member)
        holds |= json_equal(member, search_term);
    return holds;
}

/* Finds which of the `candidates` (field name to value) this action types or clicks on, and returns
 * it as a search term, or NULL. Only fields of the value type `type` are considered. */
static json_t *find_search_term_used_by_action(const struct flow_runner  *p,
                                               const struct flow_action  *a,
                                               const json_t              *candidates,
                                               enum dictionary_value_type type)
{
    const char *name;
    json_t     *value;
    json_object_foreach((json_t *)(uintptr_t)candidates, name, value) {
        if (json_string_length(value) < SOUGHT_SIZE_MIN ||
            configured_value_type_of_field(p, name) != type)
            continue;
        if (json_contains_search_term(a->argument, value) ||
            json_contains_search_term(json_object_get(a->options, "在"), value))
            return flow_runner_describe_field(p, name, value);
    }
    return NULL;
}

/* Returns true if the action moves from the record that was searched for to a different one, for
 * example from a loan to one of its customers. */
static bool action_navigates_away_from_search_result(const struct flow_action *a)
{
    if (a->verb == VERB_FILL) return false;
    return a->verb != VERB_CLICK || json_object_get(a->options, "在") != NULL ||
           (a->raw_argument.n > 0 && memmem(a->raw_argument.p, a->raw_argument.n, "${", 2) != NULL);
}

/* Tells the page whether the flow turns to this value now, or goes on with it, as when it opens the
 * row that it has searched for. A page that came in between belongs to this loan already. */
static void identify_search(const json_t *earlier, json_t *term)
{
    const bool is_known =
        json_equal(json_object_get(earlier, "value"), json_object_get(term, "value"));
    json_object_set_new(term, "isKnown", json_boolean(is_known));
    json_object_set_new(term, "search",
                        is_known ? json_incref(json_object_get(earlier, "search"))
                                 : json_integer(clock_monotonic_ms()));
}

void flow_forget_search_term(struct flow_runner *p)
{
    json_decref(p->search_term);
    p->search_term = NULL;
}

void flow_track_search_term(struct flow_runner *p, const struct flow_action *a)
{
    const bool is_typed = a->verb == VERB_FILL;
    p->is_starting_search = false;
    if (p->is_signing_in || !(is_typed || a->verb == VERB_OPEN || a->verb == VERB_CLICK ||
                              a->verb == VERB_TICK || a->verb == VERB_FORM))
        return;
    json_t *sought = find_search_term_used_by_action(p, a, p->execution->parameters, WORD_NUMBER);
    /* A typed number, such as a contract number, counts as a search term. The exception is a script
     * that files a suit, where numbers are typed as form data. */
    if (sought == NULL && is_typed && p->execution->flow->purpose != FLOW_FILE)
        sought = find_search_term_used_by_action(p, a, a->argument, WORD_NUMBER);
    if (sought == NULL)
        sought = find_search_term_used_by_action(p, a, p->execution->parameters, WORD_TEXT);
    if (sought == NULL && !action_navigates_away_from_search_result(a)) return;
    if (sought != NULL) identify_search(p->search_term, sought);
    flow_forget_search_term(p);
    p->search_term = sought;
    p->is_starting_search = sought != NULL;
}
