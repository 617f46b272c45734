"""The benchmark of `chamber explore`: does it find known defects again when it is not told about them?"""
