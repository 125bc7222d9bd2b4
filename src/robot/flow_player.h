/* Carries out what a flow asks for (flow_run.h) in a browser, recovers from what old systems do,
 * and keeps where every value was read. */
#pragma once
#include <jansson.h>

#include "robot/browser.h"
#include "robot/flow_run.h"
#include "robot/words.h"

/* One step that was done, for who looks on. Texts live until the call returns. */
struct flow_note {
    unsigned     line;
    const char  *verb;
    struct bytes what; /* its argument, without values of people */
    enum gz_err  end;
    struct bytes why; /* where it failed */
    int64_t      ms;
};

enum flow_lesson {
    LESSON_NONE,   /* none of the choices is it */
    LESSON_TAUGHT, /* the dictionary of the run has a word more */
    LESSON_AGAIN   /* the page is to be looked at once more */
};
/* A person who says what a page calls things. lack: one of flow_survey.h. GZ_BUSY: nobody answers.
 */
struct flow_teacher {
    void *ctx;
    enum gz_err (*choose)(void *ctx, unsigned line, const json_t *lack, enum flow_lesson *out);
};

/* Who started the run. Members may be NULL but for ask where the flow asks people. */
struct flow_host {
    void *ctx;
    bool (*goes_on)(void *ctx);
    /* Durable before it returns: after it the flow does what must not be done twice. */
    enum gz_err (*save)(void *ctx, const json_t *saved);
    /* Asked before what must not be done twice (只做一次). GZ_CONFLICT: it may not; *why. */
    enum gz_err (*admit)(void *ctx, struct buf *why);
    /* Waits for a person. GZ_BUSY: nobody answered in time. */
    enum gz_err (*ask)(void *ctx, const char *question, struct bytes png, struct buf *answer);
    void (*note)(void *ctx, const struct flow_note *note);
    /* A covered picture; its number stands in the readings. */
    enum gz_err (*picture)(void *ctx, const char *what, struct bytes png, int64_t *number);
    const struct flow_teacher *teacher;
    const char                *folder; /* for files that it downloads */
    bool                       is_dry; /* everything up to what would count, and no further */
};

/* What lasts from run to run: who is signed in where. Begins as {0}. */
struct flow_session {
    json_t *vars; /* ${会话}: what the log-in has read */
    bool    is_open;
};
void flow_session_end(struct flow_session *s); /* for DEFER: nobody is signed in */

struct flow_result {
    enum flow_move move;     /* never FLOW_ACTS */
    unsigned       line;     /* where it stopped */
    unsigned       minutes;  /* FLOW_WAITS: after which to come again */
    json_t        *values;   /* those that the flow names as its results */
    json_t        *readings; /* [{"at","page","address","line","picture","fields":[{"name","label",
                                "text","value"}]}], of tables {"rows","heads"} in place of fields */
    json_t        *unknown;  /* what could not be brought into its standard form */
    json_t *lacking; /* names that a page did not have: [{"name","sort","line","page","stops",
                        "words","likely","change":{"file","line","text","is_new"}}] */
    json_t *saved;   /* to go on from in another run */
    json_t *once;    /* what was done once, and what stands beside it: flow_run_once */
};
void        flow_result_fini(struct flow_result *r); /* for DEFER */
/* One of `lacking` as a sentence: what stands there instead, and which line to change. */
enum gz_err flow_lacking_advice(const json_t *one, struct buf *out);

struct flow_play {
    const struct flow      *flow;
    const struct words     *words;
    struct browser         *browser;
    struct flow_session    *session;
    const struct flow_host *host;
    const json_t           *account;    /* ${账号}: 地址, 用户, 密码 … */
    const json_t           *parameters; /* by the names of the flow's 参数 */
    const json_t           *saved;      /* of an earlier run, or NULL */
};
/* *why says what stopped it. GZ_MISSING: something is not there, also after trying again; GZ_BUSY:
 * the host said no; GZ_IO: the browser is gone, open another and go on with out->saved. out is
 * filled in each case. */
enum gz_err flow_play(const struct flow_play *p, struct flow_result *out, struct buf *why);
