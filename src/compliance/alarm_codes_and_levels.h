/* The codes and severity levels of all alarms, with their texts for users. No I/O. */
#pragma once
#include "base/bytes.h"
#include "base/err.h"

enum alarm_code {
#define ALARM(name, ...) ALARM_##name,
#include "../../data/operation/alarms.tbl"
#undef ALARM
    ALARM_CODES
};

/* Red needs action at any hour, orange on the same working day, and yellow within the week. */
enum alarm_level { ALARM_NONE, ALARM_YELLOW, ALARM_ORANGE, ALARM_RED, ALARM_LEVELS };
enum alarm_end_condition { ALARM_ENDS_SELF, ALARM_ENDS_NOTED, ALARM_ENDS_COMPARED };
enum alarm_responsible_role {
    ALARM_FOR_OPERATOR,
    ALARM_FOR_CHIEF,
    ALARM_FOR_OFFICER,
    ALARM_FOR_PROTECTION,
    ALARM_FOR_SECURITY,
    ALARM_FOR_TREASURER,
    ALARM_ACTORS
};

struct alarm_row {
    const char                 *code;
    /* The alarm's fixed level, or ALARM_NONE if it varies with the cause. */
    enum alarm_level            level;
    enum alarm_responsible_role actor;
    enum alarm_end_condition    ending;
    const char *sentence, *remedy; /* The alarm's message and the advice, in Chinese. */
};
const struct alarm_row *alarm_row_of(enum alarm_code code);
/* Parses an alarm's code, such as "quorum_lost". Returns GZ_MISSING if no alarm has this code. */
enum gz_err             alarm_code_decode(struct bytes text, enum alarm_code *out);

/* Returns the level's English name: "none", "yellow", "orange" or "red". */
const char *alarm_level_name(enum alarm_level level);
/* Returns the level's colour in Chinese (黄, 橙 or 红), or "" for ALARM_NONE. */
const char *alarm_level_label(enum alarm_level level);
/* Parses a level's English name, such as "red". Returns GZ_MISSING if the name is unknown. */
enum gz_err alarm_level_decode(struct bytes text, enum alarm_level *out);
/* Returns the name of the role that must act on an alarm, such as "operator" or "chief". */
const char *alarm_responsible_role_name(enum alarm_responsible_role actor);
/* Returns the text code for how an alarm ends: "self" (once its cause is gone), "noted" (when a
 * person acknowledges it) or "compared" (when a full data comparison finds no difference). */
const char *alarm_end_condition_name(enum alarm_end_condition ending);
