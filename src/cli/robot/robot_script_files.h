/* Reads a robot's script and the files that go with it, such as the table of website labels and the
 * login details. Errors are printed on standard error. */
#pragma once
#include <jansson.h>

#include "host/command_line_options.h"
#include "robot/flow_definition.h"
#include "robot/suit_term_translation.h"
#include "robot/label_dictionary.h"

/* Reads the table of labels that websites use for each field. If `path` is NULL, uses words.yaml
 * beside the robot script `flow`, or else the built-in table. */
enum gz_err robot_script_read_label_dictionary(const char *path, const char *flow,
                                               struct label_dictionary **out);
enum gz_err robot_script_read_lawsuit_field_mapping(const char                     *path,
                                                    struct suit_term_translations **out);
enum gz_err robot_script_read_file(const char *path, struct flow **out);
/* Warns of punctuation that YAML may read differently than the author meant. Returns GZ_MALFORMED
 * if a mistake is almost certain. */
enum gz_err robot_script_check_yaml_punctuation(const char *path);
/* Reads the website's URL and login details for a robot script from a YAML file. Other users must
 * not be able to read the file (mode 0600). */
enum gz_err robot_script_read_website_account(const char *path, json_t **out);
/* Option handlers that add values to the JSON object at option->parse_target:
 * robot_parse_name_value_option parses "name=value", and robot_parse_json_values_file_option reads
 * a JSON file. Both print an error and return false for invalid input. */
bool        robot_parse_name_value_option(const struct command_option *option, const char *text);
bool robot_parse_json_values_file_option(const struct command_option *option, const char *path);
