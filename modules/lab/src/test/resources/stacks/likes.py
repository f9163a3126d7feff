"""Counts likes in MongoDB. The bug: two requests add to the same old count. With FIXED=yes, an update names the count that it has read."""
import os

import pymongo

import web

posts = pymongo.MongoClient("mongodb://db/?journal=true&timeoutMS=5000").blog.posts
FIXED = os.environ["FIXED"] == "yes"


def likes(method: str, post: str) -> int:
    while True:
        found = posts.find_one({"_id": post})
        if found is None:
            posts.update_one({"_id": post}, {"$setOnInsert": {"likes": 0}}, upsert=True)
            continue
        count = found["likes"]
        if method == "GET":
            return count
        if posts.update_one({"_id": post} | ({"likes": count} if FIXED else {}), {"$set": {"likes": count + 1}}).matched_count:
            return count + 1


web.serve(likes, pymongo.errors.PyMongoError)
