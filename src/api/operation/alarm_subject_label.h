/* Translates the keys that serve as alarm subjects and indicator labels into Chinese. */
#pragma once
#include <jansson.h>

/* Translates an alarm's subject into Chinese. For example, "seal_roots" becomes 印章根证书, and
 * "witness:folder" becomes 见证进程：数据目录. A name that the program did not choose, such as a
 * court's or a file's, is unchanged. Returns a new JSON string, or NULL if out of memory. */
json_t *alarm_subject_label(const char *key);
