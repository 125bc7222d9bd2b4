#include "robot/flow_step_verbs.h"

#include <string.h>

#include "base/text.h"

static const struct flow_verb_definition rows[] = {
#define FLOW_VERB_ROW(verb, word, argument, options, lists, about)                                 \
    [verb] = {word, argument, options, lists, about},
    FLOW_VERBS(FLOW_VERB_ROW)
#undef FLOW_VERB_ROW
};

const struct flow_verb_definition *flow_verb_definition(enum flow_verb verb)
{
    return &rows[verb];
}

bool flow_verb_of_step(const struct yaml_node *step, enum flow_verb *out)
{
    if (step->kind != YAML_MAP || step->first == NULL) return false;
    for (size_t i = 0; i < COUNT_OF(rows); i++)
        if (bytes_eq(step->first->key, bytes_str(rows[i].keyword))) {
            *out = (enum flow_verb)i;
            return true;
        }
    return false;
}

static int count_shared_characters(struct bytes a, struct bytes b)
{
    int n = 0;
    for (size_t at = 0; at < a.n;) {
        const size_t from = at;
        (void)text_next_rune(a, &at);
        n += memmem(b.p, b.n, a.p + from, at - from) != NULL ? 1 : 0;
    }
    return n;
}

const char *flow_closest_step_keyword(struct bytes word)
{
    const char *best = rows[VERB_CLICK].keyword;
    int         most = 0;
    for (size_t i = 0; i < COUNT_OF(rows); i++) {
        const int shared = count_shared_characters(word, bytes_str(rows[i].keyword));
        if (shared > most) {
            best = rows[i].keyword;
            most = shared;
        }
    }
    return best;
}

bool space_separated_list_contains(const char *list, const char *name)
{
    const size_t n = strlen(name);
    for (const char *at = list; *at != 0; at += strspn(at, " ")) {
        const size_t length = strcspn(at, " ");
        if (length == n && memcmp(at, name, n) == 0) return true;
        at += length;
    }
    return false;
}

bool flow_verb_ends_run(enum flow_verb verb)
{
    return verb == VERB_STOP || verb == VERB_LATER || verb == VERB_END;
}

bool flow_verb_takes_element_names(enum flow_verb verb)
{
    return verb == VERB_CLICK || verb == VERB_WAIT || verb == VERB_AGREE || verb == VERB_DOWNLOAD;
}
