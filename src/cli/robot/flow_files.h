/* Flow files and what they need, read for a command; what is wrong is said on standard error. */
#pragma once
#include <jansson.h>

#include "host/options.h"
#include "robot/flow.h"
#include "robot/suit_terms.h"
#include "robot/words.h"

/* The dictionary: path, or where that is NULL words.yaml beside the flow. */
enum gz_err flow_file_words(const char *path, const char *flow, struct words **out);
enum gz_err flow_file_terms(const char *path, struct suit_terms **out);
enum gz_err flow_file_read(const char *path, struct flow **out);
/* Tells what its punctuation may not say as it was meant. GZ_MALFORMED: by all appearance. */
enum gz_err flow_file_typing(const char *path);
/* ${账号}: 地址 and what a log-in types. A YAML map that nobody else can read (0600). */
enum gz_err flow_file_account(const char *path, json_t **out);
/* These take "名称=值" or a JSON file into the JSON object at option->into. They report a wrong
 * value and return false. */
bool        flow_file_set(const struct command_option *option, const char *text);
bool        flow_file_values(const struct command_option *option, const char *path);
