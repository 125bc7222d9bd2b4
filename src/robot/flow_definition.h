/* A flow: the steps that a robot performs in one system, in a YAML file that staff can read and
 * edit (docs/user/robots.md). */
#pragma once
#include "base/buf.h"
#include "robot/flow_step_verbs.h"

enum { FLOW_FILE_MAX = 256 * 1024 };

/* The purposes of a flow, as X(enumerator, label): collecting data, filing, and checking status. */
#define FLOW_PURPOSES(X)                                                                           \
    X(FLOW_COLLECT, "采集")                                                                        \
    X(FLOW_FILE, "立案")   /* Filing a suit by robot needs the court's permission. */              \
    X(FLOW_FOLLOW, "查询") /* Checking a case's status needs the court's permission. */

enum flow_purpose {
#define FLOW_PURPOSE_ENUM(name, word) name,
    FLOW_PURPOSES(FLOW_PURPOSE_ENUM)
#undef FLOW_PURPOSE_ENUM
        FLOW_PURPOSES_N
};

struct flow {
    struct yaml_tree *tree; /* The parsed YAML file, which owns the flow's texts and nodes. */
    char             *path;
    struct buf        source; /* The file's text, for display. */
    struct bytes      name, description, system;
    enum flow_purpose purpose;
    unsigned manual_work_minutes; /* How long a person needs to do the flow's work by hand. */
    /* YAML lists with the names of the flow's inputs and outputs, or NULL. */
    const struct yaml_node *parameters, *results;
    const struct yaml_node *login; /* The login steps; NULL if there is no login. */
    /* The texts by which a page shows that the login session has expired. */
    const struct yaml_node *session_expiry_texts;
    /* The codes by which the system's answers say that there are no records, or NULL. */
    const struct yaml_node *no_record_codes;
    /* The paths of the system's requests that fill no table, or NULL. */
    const struct yaml_node *unrelated_requests;
    const struct yaml_node *steps;
};
/* Parses and checks a flow. After GZ_MALFORMED, *why has a line "path:line: …" for each error. */
enum gz_err flow_parse_yaml(const char *path, struct bytes text, struct flow **out,
                            struct buf *why);
void        flow_free(struct flow **f); /* Destructor, for scope-exit cleanup with DEFER. */
/* Returns true if the flow has a step that must never be repeated (只做一次), such as submitting a
 * filing. */
bool        flow_has_once_only_step(const struct flow *f);
const char *flow_purpose_name(enum flow_purpose purpose);
/* Reports all errors in the steps: unknown steps and options, variables that are never set,
 * unreachable steps, and once-only steps without their safeguards. Returns GZ_MALFORMED if there
 * are any. */
enum gz_err flow_validate_steps(const struct flow *f, struct buf *why);

typedef enum gz_err (*flow_visitor)(void *ctx, const struct yaml_node *step, enum flow_verb verb);
/* Calls `visit` for each step, including nested ones, in file order. `steps` may be NULL. */
enum gz_err flow_visit_steps(const struct yaml_node *steps, flow_visitor visit, void *ctx);
/* Returns true if a button with this name only searches and submits nothing. */
bool        flow_is_search_button(const char *name);
bool        flow_has_parameter(const struct flow *f, const char *name);
